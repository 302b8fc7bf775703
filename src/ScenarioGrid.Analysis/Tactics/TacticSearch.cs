using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The outcome of a <see cref="TacticSearch"/>.</summary>
/// <param name="Summary">The summary.</param>
/// <param name="Deciding">The confirmed tactic that decides the verdict, or null if all are pinned.</param>
internal sealed record TacticOutcome(TacticSearchResult Summary, AttackCaseResult? Deciding);

/// <summary>The search for an attacker's best response to one configuration in one case.</summary>
internal static class TacticSearch
{
    /// <summary>Explores the tactics and confirms the most dangerous ones on fresh paths.</summary>
    public static TacticOutcome Run(AttackTarget target, SearchSize size, ICaseRunner cases)
    {
        var summary = new TacticSearchResult(target.Cell, target.Attack.Name, target.StressCase, TacticsTried: 0)
        {
            Pinned = target.Attack.PinnedTactics,
        };
        if (target.Space.Error is { } error)
        {
            return Fail(summary, error);
        }

        if (target.Space.Dimensions.Count == 0)
        {
            return new(summary, null);
        }

        var runner = new TrialRunner(cases);
        using var design = TacticExplorer.AnticipateDesign(target, size, runner);
        using var continuation = TacticExplorer.AnticipateContinuation(target, size, runner);
        var withoutAttack = runner.RunWithoutAttack(target, size.Paths);
        target = AddUnrelatedBreaches(target, runner);
        var goals = TacticGoal.Create(withoutAttack);
        var explorer = new TacticExplorer(target, size, runner, goals);
        var limit = explorer.Survey();
        continuation?.Withdraw();
        var trials = explorer.Refine(limit);
        var confirmation = new TacticConfirmation(runner);
        var finalists = SelectFinalists(target, trials, goals).ToList();
        var complete = finalists.Select(t => new TrialRequest(target, t, target.Paths, TrialStage.Confirmation));
        using var allPaths = runner.Anticipate(Chance.Possible, complete);
        var screened = confirmation.Screen(finalists.Select(tactic => (target, tactic)));
        var decided = confirmation.Decide(SelectThreats(screened));
        TacticTrial[] confirmed = [.. decided, .. screened.Where(s => !decided.Exists(d => d.Tactic == s.Tactic))];
        var best = FindBestResponse([.. decided, .. trials.Concat(screened).Where(trial => trial.HasError)]);
        var griefing = confirmed.Where(trial => trial is { IsAttempted: true, IsAcceptable: false, Margin: < 0 })
            .MaxBy(trial => trial.Profit.Value);
        var promising = goals[0].FindBest(trials.Where(trial => !trial.HasError));
        summary = summary with
        {
            MostPromising = promising is null ? null : target.Space.Export(promising.Tactic),
            TacticsTried = trials.Count,
            TacticsFailed = trials.Count(trial => trial.HasError),
            PathsSimulated = runner.PathsSimulated,
            Best = best?.ToResult(AttackCaseOrigin.Search),
            CheapestGriefing = best?.Verdict == Verdict.Fail ? null : griefing?.ToResult(AttackCaseOrigin.Search),
        };
        return decided.Count == 0
            ? Fail(summary, $"the rules of {target.Attack.Name} forbid every tactic that was tried")
            : new(summary, summary.Best ?? decided[0].ToResult(AttackCaseOrigin.Search));
    }

    /// <summary>
    /// Returns the trial with the worst verdict for the defender, among those that the attacker would carry out. Profit
    /// breaks ties. For a griefer, the breach does.
    /// </summary>
    public static TacticTrial? FindBestResponse(IEnumerable<TacticTrial> trials)
    {
        var eligible = trials.Where(trial => trial.HasError || (trial.IsAttempted && trial.IsAcceptable));
        return eligible
            .OrderByDescending(trial => trial.Verdict == Verdict.Fail)
            .ThenByDescending(trial => trial.Verdict == Verdict.Undecided)
            .ThenBy(trial => trial.Target.Space.MaxLoss > 0 ? trial.Margin : 0)
            .ThenByDescending(trial => trial.Profit.Value)
            .FirstOrDefault();
    }

    private static TacticOutcome Fail(TacticSearchResult summary, string error)
    {
        var result = new AttackCaseResult(
            summary.Cell, summary.Attack, summary.StressCase, [], [], Estimate.Exact(0, 0), Verdict.Undecided)
        {
            Error = error,
        };
        return new(summary with { Best = result }, result);
    }

    /// <summary>Returns the target with the breaches of the sweep that also occur without the attack.</summary>
    /// <remarks>This takes all paths of the sweep, because those of a search miss a breach in the tail.</remarks>
    private static AttackTarget AddUnrelatedBreaches(AttackTarget target, TrialRunner runner)
    {
        if (!target.SweptLimits.Any(limit => limit.Verdict == Verdict.Fail || limit.Margin < 0))
        {
            return target;
        }

        // Two estimates differ clearly if they are two half-widths of the interval apart.
        static double GetViolation(LimitVerdict limit) =>
            limit.Margin < 0 ? limit.BoundViolation + (limit.BoundViolation - limit.EstimateViolation) : 0;
        var withoutAttack = runner.RepeatSweepWithoutAttack(target).Limits;
        var ignored = target.SweptLimits.Zip(withoutAttack).Index()
            .Where(limit => limit.Item.First.Verdict == Verdict.Fail && limit.Item.Second.Margin < 0)
            .Select(limit => limit.Index);
        return target with
        {
            IgnoredLimits = [.. ignored],
            UnrelatedViolations = [.. withoutAttack.Select(GetViolation)],
        };
    }

    /// <summary>Returns the tactics to simulate on fresh paths. Every trial competes, wherever it was made.</summary>
    private static IEnumerable<Tactic> SelectFinalists(
        AttackTarget target, IReadOnlyList<TacticTrial> trials, TacticGoal[] goals)
    {
        var valid = trials.Where(trial => !trial.HasError).ToArray();
        var mostProfitable = goals[0].FindBest(valid)
            ?? valid.MaxBy(trial => (trial.IsAttempted, trial.Profit.Value));
        TacticTrial?[] leaders = [mostProfitable, goals[1].FindBest(valid), goals[2].FindBest(valid)];
        var finalists = leaders.OfType<TacticTrial>().Select(trial => trial.Tactic);

        // A few paths cannot rank the tactics of an attack that succeeds only by chance.
        var dependsOnChance = !valid.Any(trial => trial.SuccessProbability >= 1)
            && valid.Any(trial => trial.Tactic.IsGated && trial.IsAttempted);
        if (dependsOnChance || mostProfitable is null)
        {
            finalists = finalists.Append(TacticDesign.GetLongest(target.Space));
        }

        // A tactic that loses on average may still pay on the paths that the gate selects.
        var gated = valid.Where(trial => trial is { SuccessProbability: > 0, Pays: false })
            .OrderByDescending(trial => trial.SuccessProbability)
            .Take(1)
            .Select(trial => trial.Tactic with { IsGated = true });
        return finalists.SelectMany(TacticConfirmation.WithBothGates).Concat(gated);
    }

    /// <summary>
    /// Returns the trials that need as many paths as the sweep: all that may break the configuration, the one that
    /// comes closest, and the most profitable one.
    /// </summary>
    private static IEnumerable<TacticTrial> SelectThreats(List<TacticTrial> screened)
    {
        var valid = screened.Where(trial => !trial.HasError).ToArray();
        var closest = valid.OrderByDescending(trial => trial.IsAttempted && trial.IsAcceptable)
            .ThenByDescending(trial => trial.IsAttempted && trial.Tactic.IsGated)
            .ThenByDescending(trial => trial.Tactic.IsGated)
            .ThenBy(trial => trial.Margin)
            .ThenByDescending(trial => trial.Profit.Value)
            .Take(1);
        var mostProfitable = valid.Where(trial => trial.IsAttempted && trial.Profit.Value > 0)
            .OrderByDescending(trial => trial.Profit.Value)
            .Take(1);
        var suspected = screened.Where(trial => trial.IsSuspected || trial.HasError);

        // The gate often makes no difference, and such a pair needs more paths only once.
        return closest.Concat(mostProfitable).Concat(suspected)
            .DistinctBy(trial => (trial.Profit, trial.Margin, trial.Tactic.Positions));
    }
}
