using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Changes;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.PassChecks;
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
        using var lookahead = new Lookahead(runner);
        return Run(campaign, results, readSwept: null, runner, lookahead, stop);
    }

    /// <summary>Gathers the evidence for a shortlist. The other cells of the sweep are read when they are needed.
    /// </summary>
    internal static DecisionEvidence Run(
        Campaign campaign, IReadOnlyList<CellResult> results, Func<long, CellResult>? readSwept, ICaseRunner runner,
        Lookahead lookahead, CancellationToken stop)
    {
        if (campaign.CriterionStatistics().Count == 0)
        {
            return DecisionEvidence.None;
        }

        var swept = new DecisionState(campaign, results, DecisionEvidence.None);
        lookahead.StateChanged?.Invoke(swept);
        var alternatives = new Alternatives();
        var steps = CreateSteps(new MorePathsStep(alternatives.FindUndecided), alternatives, readSwept);
        var decided = Apply(steps, swept, runner, stop, lookahead);
        lookahead.ObserveCheck(decided, TimeStepChecker.StepName);
        return TestOtherLimits(decided, runner, lookahead.StateChanged, stop) ?? CheckTimeStep(decided, runner);
    }

    /// <summary>Returns the evidence with the last check, which never changes the recommendation.</summary>
    internal static DecisionEvidence CheckTimeStep(DecisionState state, ICaseRunner runner)
    {
        var checker = new TimeStepChecker(state.Campaign, state.Results, state.Frontier)
        {
            ExcludedAttacks = state.Evidence.ExcludedAttacks,
        };
        if (checker.Run(runner) is not { } check)
        {
            return state.Evidence;
        }

        var rows = checker.Deciding.Select(cases => cases.GetResults(check));
        return state.Evidence with { TimeStep = check, Checks = [.. state.Evidence.Checks, .. rows] };
    }

    /// <summary>Creates the steps that can change the verdict of a cell, in order of priority.</summary>
    internal static IDecisionStep[] CreateVerdictSteps(MorePathsStep? sampling = null) =>
        [new StoppedCellsStep(), new LosingAttackStep(), sampling ?? new MorePathsStep(), new TacticStep()];

    /// <summary>Creates the steps that fill the table of check results, apart from the time step.</summary>
    internal static IDecisionStep[] CreateCheckSteps(Alternatives? alternatives = null) =>
        [PassCheckStep.HiddenLosses, new AssumptionStep(alternatives ?? new()), PassCheckStep.Confirmation];

    /// <summary>Applies steps until none has anything to add.</summary>
    internal static DecisionState Apply(
        IDecisionStep[] steps, DecisionState state, ICaseRunner runner, CancellationToken stop,
        Lookahead? lookahead = null)
    {
        while (true)
        {
            var added = steps.Select(step => Advance(step, state, runner, lookahead))
                .FirstOrDefault(next => next is not null);
            if (added is null)
            {
                return state;
            }

            stop.ThrowIfCancellationRequested();
            state = state.With(added);
            lookahead?.StateChanged?.Invoke(state);
        }
    }

    /// <summary>Tests a proposal again without the breaches that it inherits, or returns null if it has none.</summary>
    /// <remarks>A cell that breaches a limit has faced no checks, and its tactic searches stopped early.</remarks>
    private static DecisionEvidence? TestOtherLimits(
        DecisionState state, ICaseRunner runner, Action<DecisionState>? stateChanged, CancellationToken stop)
    {
        var named = new StepRunner("inherited breaches", runner);
        var limits = InheritedBreaches.FindCandidates(state, named);
        if (limits.Length == 0)
        {
            return null;
        }

        var known = DecisionEvidence.None with
        {
            Results = [.. state.Campaign.FirstCells.Order().Select(state.GetResult)],
            ChangeChecks = state.Evidence.ChangeChecks,
        };
        var other = new Inheritance(limits, known).CreateState(state.Campaign);
        other = other.With(known.WithResults(
            StressCaseCompletion.Complete(other.Campaign, other.Grid, known.Results, named)));

        var sampling = new MorePathsStep();
        IDecisionStep[] steps =
            [.. CreateVerdictSteps(sampling), .. CreateCheckSteps(), new EqualPathsStep(sampling), new ConditionStep()];
        using var lookahead = new Lookahead(runner) { StateChanged = stateChanged };
        other = Apply(steps, other, runner, stop, lookahead);
        if (!InheritedBreaches.AreConfirmed(other, limits, named))
        {
            return null;
        }

        var evidence = CheckTimeStep(other, runner);
        return state.Evidence.WithResults(evidence.Results) with
        {
            Inheritance = new Inheritance(limits, evidence),
            TimeStep = evidence.TimeStep,
        };
    }

    private static DecisionEvidence? Advance(
        IDecisionStep step, DecisionState state, ICaseRunner runner, Lookahead? lookahead)
    {
        Action? starting = step switch
        {
            StoppedCellsStep or LosingAttackStep or MorePathsStep => null,
            TacticStep => () => lookahead?.ObserveSearch(state),
            _ => () => lookahead?.ObserveCheck(state, step.Name),
        };
        var named = new StepRunner(step.Name, runner, starting);
        return step.Advance(state, new ExcludingRunner(state.Campaign, state.Evidence.ExcludedAttacks, named));
    }

    /// <summary>
    /// Creates the steps in order of priority. A step runs only when no earlier step has anything to add, so steps that
    /// can change the recommendation come before those that describe it.
    /// </summary>
    private static IDecisionStep[] CreateSteps(
        MorePathsStep sampling, Alternatives alternatives, Func<long, CellResult>? readSwept) =>
    [
        .. CreateVerdictSteps(sampling),
        new TailEstimateStep(),
        new RecallStep(readSwept, isFinal: false),
        new MissingCellsStep(),
        new ChangeEffectStep(),
        .. CreateCheckSteps(alternatives),
        new EqualPathsStep(sampling),
        new RecallStep(readSwept, isFinal: true),
        new NeighbourPathsStep(),
        new ChangeCostStep(),
        new RiskReductionStep(),
        new ConditionStep(),
    ];
}
