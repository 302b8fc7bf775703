using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>The simulation of the assessed cells with passive borrowers and the same random numbers.</summary>
/// <remarks>User-defined stress cases are included, because they can decide whether a cell passes. Default stress
/// cases cannot, and are left out.</remarks>
internal sealed class PassiveBorrowersStep : IDecisionStep
{
    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var known = state.Evidence.PassiveResults;
        var results = state.Frontier.FindAssessed(state.Campaign)
            .ExceptBy(known.Select(result => result.Cell), cell => cell.Index)
            .Where(cell => PassiveBorrowers.FindUncalibrated(state.Campaign, cell.Settings).Count > 0)
            .Select(cell => Simulate(state, cell, runner))
            .ToList();
        return results.Count == 0 ? null : state.Evidence with { PassiveResults = [.. known, .. results] };
    }

    private static CellResult Simulate(DecisionState state, EvaluatedCell cell, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        var paths = CountPaths(campaign, state.Results.First(result => result.Cell == cell.Index));
        var passive = new OverridingRunner(PassiveBorrowers.GetOverrides(campaign, cell.Settings), runner);
        var baseCase = passive.Run([new CaseRequest(cell.Settings, paths)])[0] with { Cell = cell.Index };
        return StressCaseCompletion.Complete(campaign with { Paths = paths }, state.Grid, [baseCase], passive)[0];
    }

    /// <summary>Returns the largest number of paths that sequential sampling used in any case of a cell.</summary>
    private static int CountPaths(Campaign campaign, CellResult result) => result.StressCases
        .SelectMany(estimates => estimates.Select(estimate => estimate.Paths))
        .Append(result.Paths)
        .Append(campaign.InitialPaths)
        .Max();

    private sealed class OverridingRunner(InputOverride[] overrides, ICaseRunner inner) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) =>
            inner.Run([.. requests.Select(request => request with { Overrides = overrides, KeepsTimeGrid = true })]);
    }
}
