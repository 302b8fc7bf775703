using ScenarioGrid.Engine.Simulation;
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
/// significantly exceed the loss that the attacker accepts.
/// </param>
public sealed record AttackCaseResult(
    long Cell, string Attack, string? StressCase, IReadOnlyList<InputOverride> Tactic, Estimate[] Criteria,
    Estimate Profit, Verdict Verdict)
{
    /// <summary>The mean capital that the attacker commits, in USD.</summary>
    public double Capital { get; init; }

    /// <summary>The mean loss that the attack causes to its victims, in USD.</summary>
    public double VictimLoss { get; init; }
}
