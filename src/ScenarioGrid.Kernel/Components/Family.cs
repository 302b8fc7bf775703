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

    /// <summary>Shocks. They are applied before the first stage, so no component may use this family.</summary>
    Shocks,
}

/// <summary>The mapping from families to the stages of a tick.</summary>
public static class FamilyExtensions
{
    /// <summary>Returns the stage in which the components of a family run.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The family has no components.</exception>
    public static Stage GetStage(this Family family) => family switch
    {
        Family.Markets => Stage.Market,
        Family.Chains => Stage.Chain,
        Family.Services => Stage.Service,
        Family.Staking => Stage.Staking,
        Family.Cryptography => Stage.Cryptography,
        Family.Rollups => Stage.Rollup,
        Family.Bridges => Stage.Bridge,
        Family.Governance => Stage.Governance,
        Family.Oracles => Stage.Oracle,
        Family.Lending => Stage.Protocol,
        Family.Margin => Stage.Protocol,
        Family.Options => Stage.Protocol,
        Family.Bonds => Stage.Protocol,
        Family.Portfolios => Stage.Protocol,
        Family.Attacks => Stage.Protocol,
        Family.Balancers => Stage.Balancer,
        Family.Routes => Stage.Route,
        Family.Venues => Stage.Venue,
        Family.Defences => Stage.Defence,
        _ => throw new ArgumentOutOfRangeException(nameof(family), family, "This family has no components."),
    };
}
