using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>The words for what a sweep says about its whole grid.</summary>
/// <param name="grid">The facts.</param>
/// <param name="parameters">The settings of the sweep.</param>
/// <param name="limits">The limits, in the order of the campaign.</param>
public sealed class GridText(GridSummary grid, IReadOnlyList<VariedParameter> parameters, IReadOnlyList<Metric> limits)
{
    /// <summary>The region with the counts, the settings that matter, and the limits that block.</summary>
    public IReadOnlyList<LabelledRow> Rows =>
    [
        .. new[] { DescribeRegion(), DescribeSettings(), DescribeLimits() }.Where(row => row.Items.Count > 0),
    ];

    /// <summary>The configuration that the run recommends, or null.</summary>
    public ConfigurationSummary? Recommended { get; init; }

    /// <summary>Returns one short line for each row about a run that may be unfinished. A run without a grid has none.
    /// </summary>
    public static IEnumerable<string> ListLines(RunOutcome run)
    {
        VariedParameter[] settings = [.. run.Grid.Axes.Select(axis => new VariedParameter(axis))];
        var rows = run.Assessment.Grid is { } summary
            ? new GridText(summary, settings, Metric.FromLimits(run.Campaign)).Rows
            : [];
        return rows.Select(row => $"{row.Label}: {string.Join(" · ", row.Take(2).Items.Select(item => item.Text))}");
    }

    private static string Format(long count) => FormattableString.Invariant($"{count:N0}");

    private static string FormatShare(double share) => FormattableString.Invariant($"{share * 100:0}%");

    private LabelledRow DescribeRegion()
    {
        var isBreaking = grid.Region?.IsBreaching == true;
        var (count, verb) = isBreaking ? (grid.Breaching, "breach a limit") : (grid.Meeting, "meet the limits");
        var scope = grid.Done < grid.Cells ? $"the {Format(grid.Done)} of {Format(grid.Cells)} so far" : null;
        var undecided = grid.Undecided > 0 ? $" ({Format(grid.Undecided)} undecided)" : "";
        var counts = $"{Format(count)} of {scope ?? Format(grid.Cells)} {verb}{undecided}";
        if (grid.Region is not { } region)
        {
            return new LabelledRow("Grid", [counts]);
        }

        var single = parameters.Where(parameter => parameter.Axis is { IsSwept: true, HasOneValue: true })
            .Select(parameter => $"{parameter.Label} {parameter.Quote(parameter.Axis.Value(0))}");
        var varied = region.Ranges.Select(Describe).DefaultIfEmpty("All swept values");
        var ranges = string.Join(", ", varied.Concat(single));
        var checks = region.Checked == 0
            ? "none checked"
            : $"{Format(region.Checked)} checked, {Format(region.Passing)} passing";
        var size = Prose.Count(region.Cells, "configuration");
        var outside = Recommended is { } chosen && !region.Contains(chosen.Settings)
            ? "; the recommended one is not among them"
            : "";
        return isBreaking
            ? new LabelledRow("Breaks at", [$"{ranges} ({size}). In all, {counts}"])
            : new LabelledRow("Within limits", [$"{ranges} ({size}; {checks}{outside}). In all, {counts}"]);
    }

    private string Describe(SettingRange range)
    {
        var parameter = parameters[range.Parameter];
        var values = range switch
        {
            { Choices: { } choices } => string.Join(" or ", choices.Select(parameter.Quote)),
            { From: { } from, To: { } to } when from == to => parameter.Format(from),
            { From: { } from, To: { } to } => $"{parameter.Format(from)} to {parameter.Format(to)}",
            { From: { } from } => $"≥ {parameter.Format(from)}",
            _ => $"≤ {parameter.Format(range.To!.Value)}",
        };
        return $"{parameter.Label} {values}";
    }

    private LabelledRow DescribeSettings()
    {
        var settings = grid.Settings.Zip(parameters).Where(pair => !pair.Second.Axis.HasOneValue)
            .Select(pair => (Effect: pair.First, pair.Second.Label)).ToList();
        var deciding = settings.Where(setting => setting.Effect.Matters).OrderByDescending(s => s.Effect.Share)
            .Select(setting => $"{setting.Label} {FormatShare(setting.Effect.Share)}").ToList();
        var idle = settings.Where(setting => !setting.Effect.Matters).Select(setting => setting.Label).ToList();
        var others = idle.Count == 0 ? "" : $"; hardly {Prose.List(idle)}";
        return new LabelledRow("Decided by", deciding.Count == 0 ? [] : [string.Join(", ", deciding) + others]);
    }

    private LabelledRow DescribeLimits()
    {
        static string Describe(LimitEffect effect, Metric limit)
        {
            var undecided = effect.Undecided > 0 ? $", {Format(effect.Undecided)} undecided" : "";
            return $"{limit.Label}: {Format(effect.Breaching)} ({Format(effect.Alone)} alone{undecided})";
        }

        var blocking = grid.Limits.Zip(limits).Where(pair => pair.First.Breaching + pair.First.Undecided > 0)
            .OrderByDescending(pair => (pair.First.Alone, pair.First.Breaching, pair.First.Undecided));
        return new LabelledRow("Blocked by", [.. blocking.Select(pair => Describe(pair.First, pair.Second))]);
    }
}
