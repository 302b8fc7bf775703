using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The facts and the wishes that a user adds to a <see cref="CoupledSystem"/>.</summary>
public sealed record SystemQuestion
{
    /// <summary>The depths, the oracles and the accepted losses.</summary>
    public StarterQuestion Terms { get; init; } = new();

    /// <summary>The path of a file of markets and its name in the campaign, or null.</summary>
    public (string Path, string Name)? MarketsFile { get; init; }

    /// <summary>The crises of the library that become named cases.</summary>
    public IReadOnlyList<Crisis> Crises { get; init; } = [];

    /// <summary>The names of the protocols that each insurance fund covers.</summary>
    public IReadOnlyDictionary<string, string[]> Covers { get; init; } = new Dictionary<string, string[]>();
}
