namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// The order in which instances are advanced within a tick. An instance reads the current tick's outputs from earlier
/// stages, and the previous tick's outputs from its own and later stages.
/// </summary>
public enum Stage
{
    Market,
    DerivedMarket,
    Chain,
    Service,
    Staking,
    Cryptography,
    Rollup,
    Bridge,
    Governance,
    Oracle,
    DerivedOracle,
    Protocol,
    Balancer,
    Route,
    Venue,
    Defence,
}
