using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>
/// Gives all paths of the base case to the stopped cells with which reports compare the recommendation. These are its
/// neighbours in numeric parameters, and the cells with one of its changes reverted.
/// </summary>
internal sealed class NeighbourPathsStep : IDecisionStep
{
    /// <inheritdoc/>
    public string Name => "neighbours";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        if (state.Frontier.Recommendation is not { IsProposal: false } recommendation)
        {
            return null;
        }

        var campaign = state.Campaign;
        var compared = recommendation.Steps
            .Where(step => state.Grid.Axes.Any(axis => axis.Name == step.Parameter && axis.Unit is not null))
            .Select(step => step.Neighbour.Index)
            .Concat(recommendation.Changes.Select(change => change.Reverted?.Index).OfType<long>())
            .ToHashSet();
        var cells = state.Results
            .Where(result => result.IsStopped && result.Paths < campaign.Paths && compared.Contains(result.Cell))
            .Select(result => result.Cell);

        // A cell that fails the base case has no stress cases in any run, so its evaluation is now complete.
        bool FailsBaseCase(CellResult result) =>
            result.Error is null && result.EvaluateBaseLimits(campaign).Any(l => l.Verdict == Verdict.Fail);
        var results = StoppedCellsStep.RunBaseCases(state, cells, runner)
            .Select(result => FailsBaseCase(result) ? result with { StressCases = [], IsStopped = false } : result)
            .ToList();
        return results.Count == 0 ? null : state.Evidence.WithResults(results);
    }
}
