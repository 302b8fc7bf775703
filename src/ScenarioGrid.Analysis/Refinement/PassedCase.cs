using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>A case on which the pass of a cell rests.</summary>
/// <param name="IsBase">True for the base case.</param>
/// <param name="Request">The request that repeats the case on the same paths.</param>
/// <param name="Criteria">The estimates of the objectives, followed by those of the limits.</param>
/// <param name="Limits">The verdicts of the limits.</param>
internal sealed record PassedCase(bool IsBase, CaseRequest Request, Estimate[] Criteria, LimitVerdict[] Limits)
{
    /// <summary>Returns the base case of a passing cell, followed by the stress cases that it passes.</summary>
    public static List<PassedCase> FindAll(DecisionState state, CellResult result)
    {
        var campaign = state.Campaign;
        PassedCase Create(CaseAddress address)
        {
            var criteria = address.GetCriteria(campaign, result);
            var paths = address.CountPaths(campaign, result);
            var request = address.CreateRequest(campaign, state.Grid, result, paths);
            return new PassedCase(
                address.StressCase is null, request with { MeasuresOnlyCriteria = true }, criteria,
                StressCaseVerdict.Evaluate(campaign, criteria));
        }

        var cases = CaseAddress.FindAll(result).Select(Create);
        return [.. cases.Where(passed => StressCaseVerdict.Passes(passed.Limits))];
    }

    /// <summary>Returns true if a cell no longer passes once it has lost some of its cases.</summary>
    public static bool AreRequired(Campaign campaign, EvaluatedCell cell, List<PassedCase> lost) => lost.Count > 0
        && (lost.Exists(passed => passed.IsBase)
            || lost.Count + cell.StressCases.Count(result => !result.IsAccepted) > campaign.StressCases.MaxFailures);
}
