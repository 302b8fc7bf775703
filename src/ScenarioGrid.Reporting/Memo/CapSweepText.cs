using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The answer of a sweep of one cap: the largest that holds, and the one from which a limit breaks.</summary>
internal sealed class CapSweepText(MemoContext context, int axis)
{
    private readonly CapLadder _ladder = new(context.Data.Cells, axis);

    /// <summary>Returns the text, or null unless the run sweeps a single cap.</summary>
    public static CapSweepText? Create(MemoContext context) =>
        context.Campaign.SweptCap is { } axis && context.Data.Cells.Count > 1 ? new(context, axis) : null;

    /// <summary>Returns the largest safe cap as a heading, or null if that is not the recommendation.</summary>
    public string? GetTitle() => _ladder.LargestSafe is { } cell && cell.Index == context.Data.Reported?.Index
        && _ladder.Steps.All(step => step.Change?.Untested is null or [])
        ? $"The largest safe {context.NameParameter(axis)} of those tested is {Format(cell)}"
        : null;

    /// <summary>Returns one or two sentences about the tested caps, or null if they show nothing.</summary>
    public string? Describe()
    {
        var open = _ladder.Steps.Where(IsWithinSamplingError).Select(Format).ToList();
        var caps = open.Count > 2 ? $"{open.Count} caps from {open[0]}" : Prose.List(open);
        var bounds = DescribeBounds();
        return bounds is null || open.Count == 0 ? bounds : $"{bounds} Sampling error leaves {caps} undecided.";
    }

    private bool IsWithinSamplingError(EvaluatedCell cell) => context.Data.IsInconclusive(cell)
        && cell.StressCases.SelectMany(result => result.Limits).Concat(cell.Limits)
            .Any(limit => limit.Verdict == Verdict.Undecided);

    private string? DescribeBounds()
    {
        var limit = context.Limits.Count == 1 ? "the limit" : "a limit";
        var breach = _ladder.FirstBreach is { } first ? $"{limit} clearly breaks from {Format(first)}" : null;
        if (context.Data.Recommendation is not { IsProposal: true, Cell: var proposal })
        {
            var untested = _ladder.Steps.SelectMany(cell => ProposalText.DescribeUntested(context, cell));
            return breach is null ? untested.FirstOrDefault()?.Text : $"When the cap is full, {breach}.";
        }

        // Only the proposal is checked under other assumptions and tactics.
        var scope = _ladder.Steps.Any(cell => cell.Index == proposal.Index)
            ? "So far"
            : "Without the other changes";
        var holds = _ladder.LargestSafe is { } safe && !context.Data.HasCondition(proposal)
            ? $"the largest tested cap that holds is {Format(safe)}"
            : null;
        var parts = string.Join(", and ", new[] { holds, breach }.OfType<string>());
        return parts.Length == 0 ? null : $"{scope}, {parts}.";
    }

    private string Format(EvaluatedCell cell) =>
        context.Data.Axes[axis].Unit == Usd.Info || context.Data.Axes[axis].Unit == Axis.MultipleUnit
        ? context.FormatSetting(axis, cell.Settings[axis])
        : cell.Settings[axis].ToString("#,0.##", CultureInfo.InvariantCulture);
}
