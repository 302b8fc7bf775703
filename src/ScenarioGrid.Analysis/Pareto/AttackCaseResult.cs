using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The result of one tactic of one attack against one configuration, on paths that no search used.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Attack">The name of the attack.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="Tactic">The inputs that replay the tactic.</param>
/// <param name="Criteria">The estimates of the objectives, followed by those of the limits.</param>
/// <param name="Profit">The attacker's mean profit in USD.</param>
/// <param name="Verdict">
/// <see cref="Verdict.Fail"/> if the tactic breaks the configuration: a limit fails, and the attacker's loss does not
/// significantly exceed the loss that the attacker accepts. <see cref="Verdict.Undecided"/> if such a tactic leaves a
/// limit undecided or could not be simulated.
/// </param>
public sealed record AttackCaseResult(
    long Cell, string Attack, string? StressCase, IReadOnlyList<InputOverride> Tactic, Estimate[] Criteria,
    Estimate Profit, Verdict Verdict)
{
    /// <summary>The settings of the cell, followed by those of the stress case, if any.</summary>
    public double[] Settings { get; init; } = [];

    /// <summary>The loss that the attacker accepts, in USD.</summary>
    public double MaxLoss { get; init; }

    /// <summary>True if a limit does not pass, but the attacker would not carry the tactic out.</summary>
    public bool IsDisregarded { get; init; }

    /// <summary>True if the set-up of the scenario does not block the tactic.</summary>
    public bool IsFeasible { get; init; }

    /// <summary>The mean capital that the attacker commits, in USD.</summary>
    public double Capital { get; init; }

    /// <summary>The mean loss that the attack causes to its victims, in USD.</summary>
    public double VictimLoss { get; init; }

    /// <summary>The share of paths on which the attack is attempted.</summary>
    public double AttemptProbability { get; init; }

    /// <summary>The number that was added to the campaign's seed to obtain the paths.</summary>
    public uint SeedOffset { get; init; }

    /// <summary>
    /// True if the horizon cuts off the tactic in the file but not this one. The check of the horizon then decides
    /// whether the rest of the file's tactic could breach a limit.
    /// </summary>
    public bool ReplacesLateTactic { get; init; }

    /// <summary>The reason why the tactic was evaluated in this cell.</summary>
    public AttackCaseOrigin Origin { get; init; }

    /// <summary>
    /// The position of each tactic within its range, from 0 to 1, which carries over to other configurations. A tactic
    /// that is not listed has the value in the campaign file.
    /// </summary>
    public IReadOnlyList<TacticPosition> Positions { get; init; } = [];

    /// <summary>The error that prevented the simulation, or null. With an error, there are no estimates.</summary>
    public string? Error { get; init; }
}
