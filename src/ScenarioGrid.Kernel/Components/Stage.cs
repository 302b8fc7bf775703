namespace ScenarioGrid.Kernel.Components;

/// <summary>The order of a tick. An instance sees this tick's outputs of earlier stages, and last tick's of its own and
/// later ones.</summary>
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
