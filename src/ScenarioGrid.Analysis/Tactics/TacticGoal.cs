namespace ScenarioGrid.Analysis.Tactics;

/// <summary>An order of the trials of one search, from the attacker's point of view.</summary>
/// <param name="GetScore">Returns the score of a trial, or null if the trial does not serve the goal.</param>
internal sealed record TacticGoal(Func<TacticTrial, (double First, double Second)?> GetScore)
{
    /// <summary>Creates the goals of a search: the most profit, the most harm that pays, the cheapest breach.</summary>
    /// <param name="withoutAttack">The outcome on the same paths if the attack does not take place.</param>
    public static TacticGoal[] Create(TacticTrial withoutAttack)
    {
        // A breach counts only as far as it exceeds the one that these paths have without the attack.
        double GetBreach(TacticTrial trial) => trial.Limits
            .Select((limit, index) => Math.Min(0, withoutAttack.Limits.ElementAtOrDefault(index)?.Margin ?? 0)
                - limit.Margin)
            .Where(excess => excess > 0)
            .Sum();
        bool IsHarmful(TacticTrial trial) =>
            trial.IsAttempted && (trial.VictimLoss > 0 || trial.Profit.Value > 0 || GetBreach(trial) > 0);

        // Losing tactics are compared by their griefing factor. By profit, the search would converge on doing nothing.
        (double, double)? ScoreProfit(TacticTrial trial) => trial switch
        {
            _ when !IsHarmful(trial) => null,
            { Profit.Value: >= 0 } => (1, trial.Profit.Value),
            _ => (0, trial.VictimLoss / -trial.Profit.Value),
        };
        return
        [
            new(ScoreProfit),
            new(trial => IsHarmful(trial) && trial.Pays ? (GetBreach(trial), trial.VictimLoss) : null),
            new(trial => IsHarmful(trial) && GetBreach(trial) > 0 ? (trial.Profit.Value, 0) : null),
        ];
    }

    /// <summary>Returns the first trial with the highest score, or null if none serves the goal.</summary>
    public TacticTrial? FindBest(IEnumerable<TacticTrial?> trials) =>
        trials.Where(trial => trial is not null && GetScore(trial) is not null).MaxBy(trial => GetScore(trial!)!.Value);
}
