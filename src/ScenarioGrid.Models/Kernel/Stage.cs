namespace ScenarioGrid.Models.Kernel;

/// <summary>
/// The order in which instances are advanced within a tick. An instance reads the current tick's outputs from earlier
/// stages, and the previous tick's outputs from its own and later stages.
/// </summary>
public enum Stage
{
    Market,
    Chain,
    Service,
    Staking,
    Cryptography,
    Rollup,
    Bridge,
    Governance,
    Oracle,
    Protocol,
    Balancer,
    Route,
    Venue,
    Defence,
}

/// <summary>
/// The families of components. A family determines the folder of a model, its grain type and its stage.
/// </summary>
public static class Families
{
    private static readonly Dictionary<string, Stage> Stages = new(StringComparer.Ordinal)
    {
        ["Markets"] = Stage.Market,
        ["Chains"] = Stage.Chain,
        ["Services"] = Stage.Service,
        ["Staking"] = Stage.Staking,
        ["Cryptography"] = Stage.Cryptography,
        ["Rollups"] = Stage.Rollup,
        ["Bridges"] = Stage.Bridge,
        ["Governance"] = Stage.Governance,
        ["Oracles"] = Stage.Oracle,
        ["Lending"] = Stage.Protocol,
        ["Margin"] = Stage.Protocol,
        ["Options"] = Stage.Protocol,
        ["Bonds"] = Stage.Protocol,
        ["Portfolios"] = Stage.Protocol,
        ["Attacks"] = Stage.Protocol,
        ["Balancers"] = Stage.Balancer,
        ["Routes"] = Stage.Route,
        ["Venues"] = Stage.Venue,
        ["Defences"] = Stage.Defence,
    };

    /// <summary>All family names.</summary>
    public static IReadOnlyCollection<string> Names => Stages.Keys;

    /// <summary>Returns the stage of a family.</summary>
    /// <exception cref="ArgumentException">No family has that name.</exception>
    public static Stage StageOf(string family) => Stages.TryGetValue(family, out var stage)
        ? stage
        : throw new ArgumentException(
            $"'{family}' is not a component family; use one of: {string.Join(", ", Stages.Keys)}");
}
