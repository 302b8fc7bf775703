using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Deciding;

/// <summary>The work after a sweep, which challenges the recommendation until it no longer changes.</summary>
public static class DecisionProcess
{
    /// <summary>Gathers the evidence for the decision of a finished sweep.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="results">The results of the sweep, in cell order.</param>
    /// <param name="runner">The executor of further cases of the campaign.</param>
    /// <param name="options">The number of workers and the cancellation token.</param>
    public static DecisionEvidence Run(
        Campaign campaign, IReadOnlyList<CellResult> results, ICaseRunner runner, ParallelOptions options)
    {
        if (campaign.CriterionStatistics().Count == 0)
        {
            return DecisionEvidence.None;
        }

        var steps = CreateSteps();
        var state = new DecisionState(campaign, results, DecisionEvidence.None);
        while (steps.Select(step => step.Advance(state, runner)).FirstOrDefault(next => next is not null) is { } added)
        {
            options.CancellationToken.ThrowIfCancellationRequested();
            state = state.With(added);
        }

        return state.Evidence with
        {
            TimeStep = new TimeStepChecker(state.Campaign, state.Results, state.Frontier).Run(options),
        };
    }

    /// <summary>
    /// Creates the steps in order of priority. A step runs only when no earlier step has anything to add, so steps that
    /// can change the recommendation come before those that describe it.
    /// </summary>
    private static IDecisionStep[] CreateSteps() =>
    [
        new MorePathsStep(),
        new TacticStep(),
        new MissingCellsStep(),
        new ChangeCostStep(),
        new AssumptionStep(),
    ];
}
