using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>Divides the findings of a run into the warnings below the verdict and those in the appendix.</summary>
internal static class MemoWarnings
{
    /// <summary>The share of the horizon by which downtime must rise to deserve a warning (assumed).</summary>
    private const double MaterialDowntimeShare = 0.01;

    /// <summary>The findings that have a place of their own in the memo.</summary>
    private static readonly FindingCode[] CoveredCodes =
    [
        FindingCode.NoChainHalt, FindingCode.NoLiquidityFlight, FindingCode.UncalibratedBehaviour, FindingCode.Draft,
        FindingCode.ProposalNotSupported,
    ];

    /// <summary>Returns the warnings that qualify the verdict, most important first.</summary>
    public static IReadOnlyList<string> GetWarnings(MemoContext context) =>
    [
        .. FindingText.GetSentences(
            context.Data, context.GetFindings(FindingCode.Draft, FindingCode.ProposalNotSupported)),
        .. TimeStepText.GetWarnings(
            context.Campaign, context.Data.Assessment, context.Proposed is { } cell ? context.Name(cell) : null),
        .. DescribeWorstCircumstance(context),
        .. AssumptionsBlock.GetWarnings(context),
        .. DescribeAddedDowntime(context),
        .. DescribeUndecidedOption(context),
        .. new AttackSummary(context).GetWarnings(),
        .. GetSentences(context, IsWarning),
        .. TimeStepText.GetUnresolved(context.Campaign, context.Data.Assessment),
        .. DescribeRangeEnds(context),
    ];

    /// <summary>Returns the findings that only help to interpret the result.</summary>
    public static IReadOnlyList<string> GetOtherFindings(MemoContext context) =>
        [.. GetSentences(context, finding => !IsWarning(finding))];

    private static bool IsWarning(Finding finding) => finding.Severity != FindingSeverity.Info;

    private static IEnumerable<string> GetSentences(MemoContext context, Func<Finding, bool> isSelected) =>
        FindingText.GetSentences(
            context.Data,
            context.Data.Assessment.Findings.Where(isSelected).Where(finding => !CoveredCodes.Contains(finding.Code)));

    /// <summary>Describes the largest downtime that a change at least doubles, unless the tables show it.</summary>
    private static IEnumerable<string> DescribeAddedDowntime(MemoContext context)
    {
        if (context is not { RecommendsChange: true, Current: { } current, Proposed: { } proposed })
        {
            return [];
        }

        var campaign = context.Campaign;
        var shown = campaign.CriterionStatistics().Select(criterion => criterion.Measure).ToHashSet();
        Estimate GetMean(EvaluatedCell cell, int measure) =>
            context.Data.GetEstimate(cell.Index, measure, "mean") ?? Estimate.NoData;
        var rises = campaign.Measures.Index()
            .Where(m => !m.Item.IsSum && m.Item.Port.Name == WellKnownNames.Ports.Downtime && !shown.Contains(m.Index))
            .Select(m => (m.Item, Before: GetMean(current, m.Index), After: GetMean(proposed, m.Index)));
        var material = rises.Where(rise => rise.After.Low > 2 * rise.Before.High
            && rise.After.Value - rise.Before.Value > MaterialDowntimeShare * campaign.Grid.Horizon);
        return material.OrderByDescending(rise => rise.After.Value).Take(1).Select(rise =>
            $"The change raises the mean of {rise.Item.Name} from {Figures.Format(rise.Before.Value, Second.Info)} "
            + $"to {Figures.Format(rise.After.Value, Second.Info)} in the base case. No limit covers it.");
    }

    /// <summary>Returns an undecided configuration that would be clearly better than the recommended one.</summary>
    public static ConfigurationOption? FindBetterUndecidedOption(MemoContext context)
    {
        var options = context.RecommendsChange ? context.Data.Recommendation!.Options : [];
        var option = options.FirstOrDefault(o => o is { Kind: OptionKind.Undecided, Gain.Low: > 0 });
        return option?.Cell.Index == context.Current?.Index ? null : option;
    }

    private static IEnumerable<string> DescribeUndecidedOption(MemoContext context)
    {
        if (FindBetterUndecidedOption(context) is { Gain: { } gain })
        {
            yield return $"An option with a gain of {Figures.FormatChange(gain.Value, context.Primary!.Unit)} is "
                + "undecided, and would be recommended if it passed. More paths may decide it.";
        }
    }

    /// <summary>Describes the worst failure of a sweep that asks for no decision and reports its best result.</summary>
    private static IEnumerable<string> DescribeWorstCircumstance(MemoContext context)
    {
        var failed = context.Data.Cells.Where(cell => cell.Limits.Any(limit => limit.Verdict == Verdict.Fail));
        if (context is { Data.Recommendation: null, Cells: [{ Passes: true } shown, ..] }
            && failed.MinBy(cell => cell.Limits.Min(limit => limit.Margin)) is { } worst)
        {
            var settings = MemoContext.Shorten(context.DescribeDifferences(worst, shown), maxWords: 16);
            yield return $"The worst configuration fails: {settings}. {context.DescribeTightestLimit(worst.Limits)}.";
        }
    }

    private static IEnumerable<string> DescribeRangeEnds(MemoContext context)
    {
        if (context.RecommendsChange && context.Data.Recommendation is { IsProvisional: true } recommendation)
        {
            var labels = Prose.List(recommendation.ProvisionalAxes.Select(context.NameParameter));
            yield return "Provisional: a better value may lie beyond the tested range "
                + $"of {MemoContext.Shorten(labels, maxWords: 12)}.";
        }
    }
}
