using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The evaluation of chosen tactics on paths that no search used.</summary>
internal sealed class TacticConfirmation(TrialRunner runner)
{
    /// <summary>The number of paths of the first estimate.</summary>
    private const int ScreeningPaths = 32;

    /// <summary>Returns the distinct first estimates of the tactics that the attack's rules permit.</summary>
    public List<TacticTrial> Screen(IEnumerable<(AttackTarget Target, Tactic Tactic)> tactics)
    {
        var requests = tactics.Select(entry => new TrialRequest(
            entry.Target, entry.Tactic, Math.Min(entry.Target.Paths, ScreeningPaths), TrialStage.Confirmation));
        return [.. runner.Run(requests).OfType<TacticTrial>().Distinct()];
    }

    /// <summary>
    /// Adds paths until each trial has as many as the sweep and is decided, or has reached the limit. The work on a
    /// target ends as soon as one tactic clearly breaks it.
    /// </summary>
    /// <returns>The trials that are final. Those that became irrelevant through a break are left out.</returns>
    public List<TacticTrial> Decide(IEnumerable<TacticTrial> trials)
    {
        var decided = new List<TacticTrial>();
        var open = trials.Distinct().ToList();
        while (open.Count > 0)
        {
            decided.AddRange(open.Where(IsFinal));
            var earlier = open.Where(trial => !IsFinal(trial))
                .Where(trial => !decided.Exists(other => other.ClearlyBreaks && other.Target == trial.Target))
                .ToList();
            open = [.. runner.Run(earlier.Select(CreateNextRequest)).OfType<TacticTrial>()];
        }

        return decided;
    }

    /// <summary>Returns a tactic with the gate on and with it off.</summary>
    public static Tactic[] WithBothGates(Tactic tactic) =>
        [tactic with { IsGated = true }, tactic with { IsGated = false }];

    private static bool IsFinal(TacticTrial trial) => trial switch
    {
        { HasError: true } => true,
        { ClearlyBreaks: true } => true,
        _ => trial.Paths >= (trial.Verdict == Verdict.Undecided ? trial.Target.MaxPaths : trial.Target.Paths),
    };

    private static TrialRequest CreateNextRequest(TacticTrial trial)
    {
        var stages = trial.Target.GetStages();
        var paths = stages.FirstOrDefault(stage => stage > trial.Paths, stages[^1]);
        return new(trial.Target, trial.Tactic, paths, TrialStage.Confirmation) { Retest = trial.ContinueTest() };
    }
}
