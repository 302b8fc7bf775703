using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>Finds limits that a lender's final bad debt meets in the base case, but its peak exceeds.</summary>
/// <remarks>Open accounts are valued at the end of a run. After a recovery, a lender whose keepers failed to act can
/// therefore show less bad debt than one whose keepers acted.</remarks>
internal static class PeakBadDebtRule
{
    public static IEnumerable<Finding> Apply(AssessmentContext context)
    {
        foreach (var cell in context.DecidingCells)
        {
            foreach (var (limit, result) in context.Campaign.Limits.Zip(cell.Limits))
            {
                if (result.Verdict == Verdict.Pass && context.GetValueAtPeak(cell.Index, limit) is { } peak
                    && peak > limit.Limit)
                {
                    var finding = new Finding(FindingCode.PeakExceedsLimit, FindingSeverity.Warning)
                    {
                        Subject = limit.Text,
                        Cell = cell.Index,
                    };
                    var final = context.GetEstimate(cell.Index, limit.Measure, limit.Statistic)!.Value;
                    yield return finding.With("limit", limit.Limit).With("value", final.Value).With("peak", peak);
                }
            }
        }
    }
}
