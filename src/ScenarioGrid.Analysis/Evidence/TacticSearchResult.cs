using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The outcome of a search of one attack's tactics against one configuration in one case.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Attack">The name of the attack.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="TacticsTried">The number of tactics that were simulated.</param>
public sealed record TacticSearchResult(long Cell, string Attack, string? StressCase, int TacticsTried)
{
    /// <summary>The tactics that were not searched because they are pinned.</summary>
    public IReadOnlyList<string> Pinned { get; init; } = [];

    /// <summary>The attacker's best response, or null if no tactic is within the accepted loss.</summary>
    public AttackCaseResult? Best { get; init; }

    /// <summary>The tactic that breaches a limit at the smallest loss to the attacker, or null if none does.</summary>
    public AttackCaseResult? CheapestGriefing { get; init; }
}
