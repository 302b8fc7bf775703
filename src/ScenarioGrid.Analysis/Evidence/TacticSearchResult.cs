using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The outcome of a search of one attack's tactics against one configuration in one case.</summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Attack">The name of the attack.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="TacticsTried">The number of tactics that were simulated. It is 0 if all are pinned.</param>
public sealed record TacticSearchResult(long Cell, string Attack, string? StressCase, int TacticsTried)
{
    /// <summary>The tactics that were not searched because they are pinned.</summary>
    public IReadOnlyList<string> Pinned { get; init; } = [];

    /// <summary>
    /// The attacker's best response: a tactic that breaks the configuration if there is one, and otherwise the most
    /// profitable. It is null if no attack was carried out within the accepted loss.
    /// </summary>
    public AttackCaseResult? Best { get; init; }

    /// <summary>
    /// Of the tactics that breach a limit but cost more than the attacker accepts, the one with the smallest loss. It
    /// is null if there is none, or if <see cref="Best"/> breaks the configuration.
    /// </summary>
    public AttackCaseResult? CheapestGriefing { get; init; }

    /// <summary>
    /// The tactic that earned the most or came closest to paying, or null if all were harmless. It is used to compare
    /// stress cases.
    /// </summary>
    public IReadOnlyList<TacticPosition>? MostPromising { get; init; }

    /// <summary>The number of tactics whose simulation ended with an error.</summary>
    public int TacticsFailed { get; init; }

    /// <summary>The number of paths that the search and its confirmation simulated.</summary>
    public long PathsSimulated { get; init; }
}
