namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// The order in which instances are advanced within a tick. An instance reads the current tick's outputs from earlier
/// stages, and the previous tick's outputs from its own and later stages.
/// </summary>
/// <remarks>
/// There are two exceptions, so that prices that are compared belong to the same instant. A market or an oracle steps
/// after those of its own stage that it reads. A <see cref="QuotingComponent"/> publishes its prices before its readers
/// step.
/// </remarks>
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
    Rule,
}
