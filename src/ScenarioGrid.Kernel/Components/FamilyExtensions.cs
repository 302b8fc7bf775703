namespace ScenarioGrid.Kernel.Components;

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
        Family.Rules => Stage.Rule,
        _ => throw new ArgumentOutOfRangeException(nameof(family), family, "This family has no components."),
    };
}
