namespace ScenarioGrid.Kernel.Components;

/// <summary>The category of a component. It determines the <see cref="Stage"/> of a tick in which the component
/// runs.</summary>
public enum Family
{
    /// <summary>Price processes and order flow.</summary>
    Markets,

    /// <summary>Base-layer blockchains.</summary>
    Chains,

    /// <summary>Off-chain services and the hosts that they run on.</summary>
    Services,

    /// <summary>Validator and restaking sets.</summary>
    Staking,

    /// <summary>Proof generation.</summary>
    Cryptography,

    /// <summary>Layer-2 chains.</summary>
    Rollups,

    /// <summary>Cross-chain bridges and custodians.</summary>
    Bridges,

    /// <summary>Token votes and councils.</summary>
    Governance,

    /// <summary>Price feeds and other oracles.</summary>
    Oracles,

    /// <summary>Lending protocols.</summary>
    Lending,

    /// <summary>Perpetual futures and margin systems.</summary>
    Margin,

    /// <summary>Option vaults and market makers.</summary>
    Options,

    /// <summary>Fixed-income protocols.</summary>
    Bonds,

    /// <summary>Treasuries, funds and hedgers.</summary>
    Portfolios,

    /// <summary>Attackers.</summary>
    Attacks,

    /// <summary>Order routers and liquidity rebalancers.</summary>
    Balancers,

    /// <summary>Trades that pass through several venues.</summary>
    Routes,

    /// <summary>Automated market makers and order books.</summary>
    Venues,

    /// <summary>Guards, insurance funds and monitors.</summary>
    Defences,

    /// <summary>Mechanisms that a campaign file states as formulas.</summary>
    Rules,

    /// <summary>Shocks. They are applied before the first stage, so no component may use this family.</summary>
    Shocks,
}
