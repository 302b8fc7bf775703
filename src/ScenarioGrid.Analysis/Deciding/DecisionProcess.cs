using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Changes;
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
    /// <param name="stop">Cancels the process between its steps.</param>
    public static DecisionEvidence Run(
        Campaign campaign, IReadOnlyList<CellResult> results, ICaseRunner runner, CancellationToken stop)
    {
        if (campaign.CriterionStatistics().Count == 0)
        {
            return DecisionEvidence.None;
        }

        var swept = new DecisionState(campaign, results, DecisionEvidence.None);
        var state = Apply(CreateSteps(new MorePathsStep()), swept, runner, stop);
        var checker = new TimeStepChecker(state.Campaign, state.Results, state.Frontier)
        {
            ExcludedAttacks = state.Evidence.ExcludedAttacks,
        };
        return state.Evidence with { TimeStep = checker.Run(runner) };
    }

    /// <summary>Creates the steps that can change the verdict of a cell, in order of priority.</summary>
    internal static IDecisionStep[] CreateVerdictSteps(MorePathsStep? sampling = null) =>
        [new StoppedCellsStep(), new LosingAttackStep(), sampling ?? new MorePathsStep(), new TacticStep()];

    /// <summary>Applies steps until none has anything to add.</summary>
    internal static DecisionState Apply(
        IDecisionStep[] steps, DecisionState state, ICaseRunner runner, CancellationToken stop)
    {
        while (true)
        {
            var added = steps.Select(step => Advance(step, state, runner)).FirstOrDefault(next => next is not null);
            if (added is null)
            {
                return state;
            }

            stop.ThrowIfCancellationRequested();
            state = state.With(added);
        }
    }

    private static DecisionEvidence? Advance(IDecisionStep step, DecisionState state, ICaseRunner runner)
    {
        var named = new StepRunner(step.Name, runner);
        return step.Advance(state, new ExcludingRunner(state.Campaign, state.Evidence.ExcludedAttacks, named));
    }

    /// <summary>
    /// Creates the steps in order of priority. A step runs only when no earlier step has anything to add, so steps that
    /// can change the recommendation come before those that describe it.
    /// </summary>
    private static IDecisionStep[] CreateSteps(MorePathsStep sampling) =>
    [
        .. CreateVerdictSteps(sampling),
        new MissingCellsStep(),
        new ChangeEffectStep(),
        new HorizonStep(),
        new AssumptionStep(),
        new ConfirmationStep(),
        new EqualPathsStep(sampling),
        new NeighbourPathsStep(),
        new ChangeCostStep(),
        new RiskReductionStep(),
        new ConditionStep(),
        new BreakEvenStep(),
    ];

    /// <summary>Announces a step only when it simulates, because most calls of a step have nothing to add.</summary>
    private sealed class StepRunner(string name, ICaseRunner inner) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            if (requests.Count == 0)
            {
                return [];
            }

            inner.BeginStep(name);
            return inner.Run(requests);
        }
    }
}
