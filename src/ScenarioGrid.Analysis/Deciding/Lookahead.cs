using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Changes;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Deciding;

/// <summary>Runs the later steps of a decision early, each as a <see cref="Guess"/> from the present state.</summary>
/// <remarks>
/// Their evidence is discarded. The decision repeats each step in its turn and then finds the cases simulated, so a
/// wrong guess costs only work. Checks wait for the tactic searches, because they include the tactics that are found.
/// </remarks>
internal sealed class Lookahead(ICaseRunner runner) : IDisposable
{
    private readonly Dictionary<(string Step, string Premise), Guess> _guesses = [];

    /// <summary>True if the reruns for the report follow the decision.</summary>
    public bool ExpectsReport { get; init; }

    /// <summary>True if the stress map follows the decision.</summary>
    public bool ExpectsMap { get; init; }

    /// <summary>Receives each state from which a step starts, in order to forecast the rest. May be null.</summary>
    public Action<DecisionState>? StateChanged { get; init; }

    /// <summary>Starts the searches that follow the one in progress. The checks of unchanged cells continue.</summary>
    public void ObserveSearch(DecisionState state) =>
        Update(TacticStep.StepName, () => ListSearches(state), () => ListChecks(state));

    /// <summary>Starts the checks and reruns that follow a step which no longer changes any verdict.</summary>
    public void ObserveCheck(DecisionState state, string step) => Update(step, () => ListChecks(state), () => []);

    public void Dispose()
    {
        foreach (var guess in _guesses.Values)
        {
            guess.Dispose();
        }

        _guesses.Clear();
    }

    private static IEnumerable<Work> ListSearches(DecisionState state)
    {
        Work Create(string premise, Chance chance, Action<TacticChallenge> search) =>
            new(TacticStep.StepName, premise, own => search(new(state, Exclude(state, own))), chance);

        var deciding = ListDeciding(state);
        var hasOptions = state.Frontier.Recommendation is { IsProposal: false }
            && new TacticBudget(state).AllowsOptionalSearch;
        var options = hasOptions ? state.Frontier.Recommendation!.Options.Select(option => option.Cell) : [];
        foreach (var cell in deciding.Concat(options.Where(option => option.MeetsLimits)).DistinctBy(c => c.Index))
        {
            var isSearched = state.Evidence.TacticSearches.Any(search => search.Cell == cell.Index);
            if (!isSearched)
            {
                yield return Create($"base {cell.Index}", Chance.Possible, challenge => challenge.SearchBaseCase(cell));
            }

            if (cell.Verdict != Verdict.Fail && deciding.Exists(other => other.Index == cell.Index))
            {
                var chance = isSearched && cell.MeetsLimits ? Chance.Likely : Chance.Possible;
                yield return Create($"stress {cell.Index}", chance, challenge => challenge.PrepareStressCases(cell));
            }
        }
    }

    private static IEnumerable<Work> ListChecks(DecisionState state, EvaluatedCell cell)
    {
        var premise = Describe(state, cell);
        PassCheckStep[] steps = [PassCheckStep.HiddenLosses, PassCheckStep.Confirmation];
        foreach (var step in steps.Where(step => step.NeedsCheck(cell)))
        {
            yield return new(step.Name, premise, own => step.Advance(state, cell, Exclude(state, own)));
        }

        if (AssumptionStep.LacksCheck(cell))
        {
            void Draw(ICaseRunner own) => new AssumptionChecker(state, AssumeHorizon(cell), Exclude(state, own)).Run();
            yield return new(AssumptionStep.StepName, premise, Draw);
        }
    }

    /// <summary>Returns the cells on which the answer depends, in the order in which the steps take them.</summary>
    private static List<EvaluatedCell> ListDeciding(DecisionState state) =>
        [.. state.Frontier.FindDeciding(state.Campaign).OrderBy(cell => cell.Index != state.Campaign.Current)];

    /// <summary>Returns a text that changes with the cases of a cell.</summary>
    private static string Describe(DecisionState state, EvaluatedCell cell) => string.Join(
        '/', cell.Index, state.GetResult(cell.Index).Paths, cell.AttackCases.Count,
        state.Evidence.ExcludedAttacks.Count);

    /// <summary>Assumes that the check of the horizon will find no limit that grows merely with time.</summary>
    private static EvaluatedCell AssumeHorizon(EvaluatedCell cell) =>
        cell.MeetsLimits && !cell.Checks.Any(row => row.Check == PassCheck.Horizon)
            ? cell with { Checks = [.. cell.Checks, new(CaseId.Base, PassCheck.Horizon, CaseOutcome.Holds)] }
            : cell;

    private static ExcludingRunner Exclude(DecisionState state, ICaseRunner runner) =>
        new(state.Campaign, state.Evidence.ExcludedAttacks, runner);

    private List<Work> ListChecks(DecisionState state)
    {
        var deciding = ListDeciding(state);
        var premise = string.Join(' ', deciding.Select(cell => Describe(state, cell)));
        Work Apply(params IDecisionStep[] steps) =>
            new(steps[^1].Name, premise, own => DecisionProcess.Apply(steps, state, own, CancellationToken.None));

        List<Work> works =
        [
            .. deciding.Where(_ => state.Campaign.Limits.Count > 0).SelectMany(cell => ListChecks(state, cell)),
            new(TimeStepChecker.StepName, premise, own => DecisionProcess.CheckTimeStep(state, own)),
            state.Frontier.Recommendation is { IsProposal: true }
                ? Apply(new ChangeEffectStep(), new ChangeCostStep(), new RiskReductionStep())
                : Apply(new NeighbourPathsStep()),
        ];
        if (ExpectsReport)
        {
            works.Add(new(WorkMeter.Report, premise, own => DiagnosticReruns.Run(state.Campaign, state.Frontier, own)));
            works.Add(new(WorkMeter.Report, $"remedies {premise}", own => RemedySearch.Run(state, own)));
        }

        if (ExpectsMap && state.Frontier.FindReported(state.Campaign.Current) is { } reported)
        {
            works.Add(new(WorkMeter.Map, premise, own => StressMapper.Compute(state, AssumeHorizon(reported), own)));
        }

        return works;
    }

    /// <summary>Withdraws the guesses whose premise has failed, and starts those that are missing.</summary>
    /// <param name="step">The step in progress. The decision itself does its first piece of work.</param>
    /// <param name="listWanted">Returns the work to start or continue.</param>
    /// <param name="listKept">Returns the work to continue.</param>
    private void Update(string step, Func<IEnumerable<Work>> listWanted, Func<IEnumerable<Work>> listKept)
    {
        using var available = runner.CreateGuess();
        var wanted = available is null ? [] : listWanted().ToList();
        var kept = _guesses.Count == 0 ? [] : wanted.Concat(listKept()).Select(work => work.Key);
        foreach (var key in _guesses.Keys.Except(kept).ToList())
        {
            _guesses[key].Dispose();
            _guesses.Remove(key);
        }

        var inProgress = wanted.Find(work => work.Step == step);
        foreach (var work in wanted)
        {
            if (_guesses.TryGetValue(work.Key, out var started))
            {
                started.Chance = work.Chance;
            }
            else if (work != inProgress && runner.CreateGuess() is { } guess)
            {
                _guesses[work.Key] = guess.Through(own => new StepRunner(work.Step, own)).Start(work.Chance, work.Run);
            }
        }
    }

    /// <summary>A later step, and a text that changes with the assumptions under which it is needed.</summary>
    private sealed record Work(string Step, string Premise, Action<ICaseRunner> Run, Chance Chance = Chance.Likely)
    {
        public (string Step, string Premise) Key => (Step, Premise);
    }
}
