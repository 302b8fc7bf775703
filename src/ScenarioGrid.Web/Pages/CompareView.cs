using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page that compares the recommendations, results and campaigns of two runs.</summary>
/// <remarks>
/// Differences are measured from the baseline run to the candidate run. "Baseline" here does not mean a campaign's
/// current configuration.
/// </remarks>
public sealed class CompareView : IPageView
{
    private const string NotSet = "not set";

    private readonly ComparedRun _baseline;
    private readonly ComparedRun _candidate;

    internal CompareView(ComparedRun baseline, ComparedRun candidate)
    {
        _baseline = baseline;
        _candidate = candidate;
    }

    internal static PageFrame SharedFrame { get; } = new("Compare two runs", PageUrls.Compare);

    public PageFrame Frame => SharedFrame;

    public string BaselineId => _baseline.Id;

    public string CandidateId => _candidate.Id;

    public IEnumerable<RunHeadline> Headlines =>
        new[] { _baseline, _candidate }.Select(run => new RunHeadline(run.Id, run.Headline, run.Verdict));

    public bool HasRecommendations => _baseline.Cell is not null && _candidate.Cell is not null;

    /// <summary>The recommended value of every parameter that either run sweeps.</summary>
    public IReadOnlyList<ValueRow> Settings => field ??=
    [
        .. _baseline.Campaign.Sweep.Axes.Concat(_candidate.Campaign.Sweep.Axes).DistinctBy(axis => axis.Name)
            .Select(CreateSettingRow),
    ];

    public IReadOnlyList<MeasureRow> Measures =>
        field ??= [.. CellComparison.Compare(_baseline.Cell!, _candidate.Cell!, []).Measures.Select(CreateMeasureRow)];

    public IReadOnlyList<ValueRow> CampaignDifferences => field ??=
    [
        .. CampaignComparison.Compare(_baseline.Campaign, _candidate.Campaign)
            .Select(difference => new ValueRow(difference.Name, difference.From ?? NotSet, difference.To ?? NotSet)),
    ];

    /// <summary>Formats a setting of the recommended cell in the same way whether or not the run sweeps it.</summary>
    private static string FormatSetting(ComparedRun run, Axis axis)
    {
        var cell = run.Cell!;
        var position = cell.Grid.Axes.ToList().FindIndex(swept => swept.Name == axis.Name);
        if (position >= 0)
        {
            var settings = cell.Grid.Settings(cell.Result.Cell);
            return ConfigurationText.FormatValue(cell.Grid.Axes[position], settings[position]);
        }

        var instance = run.Campaign.Instances.FirstOrDefault(candidate => candidate.Name == axis.Owner);
        var index = instance?.Kind.Parameters.ToList().FindIndex(parameter => parameter.Name == axis.Field) ?? -1;
        var texts = SettingsText.Format(cell);
        var values = axis.Members.Select(member => texts.GetValueOrDefault(member.Name, NotSet)).Distinct().ToList();
        var text = values is [var common] ? common : "differs by instance";
        return index >= 0 && axis is { Target: AxisTarget.Instance, Unit: not null }
            ? ConfigurationText.FormatValue(axis, instance!.Values[index])
            : text;
    }

    private static Outcome CreateOutcome(ComparedRun run, ComparedMeasure measure, Estimate estimate)
    {
        bool Applies(LimitSpec limit) =>
            limit.Statistic == measure.Statistic && run.Campaign.Measures[limit.Measure].Name == measure.Measure;

        var limits =
            from entry in run.Campaign.Limits.Index()
            let limit = entry.Item
            where Applies(limit)
            let text = $"{limit.Symbol} {Figures.FormatExact(limit.Limit, measure.Unit)}"
            select (text, run.Limits[entry.Index]);
        double[] bounds = [.. run.Campaign.Limits.Where(Applies).Select(limit => limit.Limit)];
        var value = Figures.FormatPrecise(estimate.Value, measure.Unit, bounds);
        return new Outcome(value, Figures.FormatInterval(estimate, measure.Unit, bounds), limits);
    }

    private ValueRow CreateSettingRow(Axis axis) => new(
        axis.Label,
        FormatSetting(_baseline, axis),
        FormatSetting(_candidate, axis));

    private MeasureRow CreateMeasureRow(ComparedMeasure measure)
    {
        var style = measure.ChangeText is "better" or "worse" ? measure.ChangeText : "same";
        (string, Outcome)[] outcomes =
        [
            (_baseline.Id, CreateOutcome(_baseline, measure, measure.From)),
            (_candidate.Id, CreateOutcome(_candidate, measure, measure.To)),
        ];
        var change = new ChangeView(measure.DifferenceText, style, measure.ChangeText);
        return new MeasureRow(Prose.Capitalise(measure.Label), outcomes, change, measure.IntervalText);
    }

    public sealed record RunHeadline(string Id, string Text, BadgeView? Verdict);

    public sealed record ValueRow(string Name, string Baseline, string Candidate);

    public sealed record MeasureRow(
        string Label, IEnumerable<(string Run, Outcome Outcome)> Outcomes, ChangeView Change, string ChangeInterval);

    public sealed record Outcome(string Value, string Interval, IEnumerable<(string Text, BadgeView Verdict)> Limits);
}
