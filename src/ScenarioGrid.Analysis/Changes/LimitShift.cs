using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The effect of a proposal on a limited measure in one case.</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Increase">The proposed estimate minus the current one.</param>
internal sealed record LimitShift(LimitSpec Limit, Difference Increase)
{
    /// <summary>True if the estimate is worse by more than the indifference margin of the value and the limit.
    /// </summary>
    /// <remarks>The sampling error is no excuse, because few paths would then make any proposal harmless.</remarks>
    public bool IsWorse => Increase.From.HasData != Increase.To.HasData
        || Harm > Math.Max(GetIndifference(Increase.To.Value), GetIndifference(Limit.Limit));

    private double Harm => Limit.IsUpper ? Increase.Estimate.Value : -Increase.Estimate.Value;

    /// <summary>Compares every limit in the base case or in one stress case of two results.</summary>
    public static IEnumerable<LimitShift> Compare(
        Campaign campaign, CellResult current, CellResult proposed, int? stressCase)
    {
        var before = new CaseAddress(current.Cell, stressCase).GetCriteria(campaign, current);
        var after = new CaseAddress(proposed.Cell, stressCase).GetCriteria(campaign, proposed);
        foreach (var (index, limit) in campaign.Limits.Index())
        {
            var row = campaign.Objectives.Count + index;
            float[]? GetResiduals(CellResult of) => stressCase is null ? of.Residuals.ElementAtOrDefault(row) : null;
            var paired =
                BatchResiduals.Difference(after[row], GetResiduals(proposed), before[row], GetResiduals(current));
            var upperBound = campaign.GetUpperBound(limit.Measure, limit.Statistic);
            var increase = new Difference(after[row], before[row], paired, upperBound);
            yield return new LimitShift(limit, increase);
        }
    }

    /// <summary>Returns true if the estimate is worse by more than a share of its current value.</summary>
    public bool WorsensBy(double share) => Harm > share * Math.Abs(Increase.To.Value);

    private double GetIndifference(double value) =>
        BatchResiduals.CriticalValue * Difference.GetHalfMargin(value, Increase.UpperBound);
}
