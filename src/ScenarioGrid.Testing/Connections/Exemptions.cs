using static ScenarioGrid.Testing.Connections.ConnectionRelation;

namespace ScenarioGrid.Testing.Connections;

/// <summary>The only list of the built-in connections that may violate a relation.</summary>
/// <remarks>Each reason says why no pass can be wrong. That a slot's description admits a gap is no reason.</remarks>
internal static class Exemptions
{
    private const string Rollups = "optimistic-rollup validity-rollup";

    private const string AttackChains = "stale-price-borrow.chain twap-manipulation.chain";

    private const string AttackGoesOn =
        "The attack goes on where the stoppage might end it, so the victims' loss can only be overstated.";

    public static IReadOnlyList<Exemption> All { get; } =
    [
        new(StoppagesAgree, "challenge-censorship.target", "*", AttackGoesOn),
        new(StoppagesAgree, "*.bridge", Rollups,
            "Users force withdrawals past a stopped sequencer, as on the real chain, but not past a halted parent. "
            + "Both waits are simulated."),
        new(StoppagesAgree, "*-rollup.prover", "prover-fleet",
            "A halt of the verifying chain also holds the withdrawals that are already proven, which overstates the "
            + "wait. Both stoppages delay new ones."),

        new(StoppageArrives, AttackChains, "*", AttackGoesOn),
        new(StoppageArrives, "challenge-censorship.target double-spend.target stolen-funds-sale.target", "*",
            AttackGoesOn),
        new(StoppageArrives, "*.secondHost", "*",
            "The first host keeps the nodes running, which is the purpose of a second."),
        new(StoppageArrives, "insurance-fund.covered", "*",
            "The fund pays the shortfall that the protocol reports, which includes any effect of the stoppage."),
        new(StoppageArrives, "on-chain-pricer.exchange", "*",
            "The slot only adds the gas of liquidations to the chain's demand. The exchange measures its own loss."),
        new(StoppageArrives, "on-chain-pricer.chain", "proof-of-work-chain",
            "No account fits into one of its blocks, so nothing is included even without a halt."),
        new(StoppageArrives, "option-vault.surface", "*",
            "Only the check of the margin reads the publications. The vault is valued at the present volatilities, "
            + "and counts as ruined at the end if it is below its margin at them."),
        new(StoppageArrives, "prover-fleet.chain", "*",
            "The provers' own measures are those of proving. The rollup or bridge that uses them waits for the halt."),
        new(StoppageArrives, "risk-steward.venue", "*",
            "The steward cuts no cap for a paused pool, so loans and losses can only be overstated."),

        new(TheftArrives, "*.chain *.gateway *.sequencer", Rollups,
            "The rollup keeps executing contracts after its escrow is robbed. The rollup reports the theft as a loss, "
            + "which needs a limit. It lowers the price of any token that names the rollup as its bridge."),

        new(HaltStopsMoney, AttackChains, "*", AttackGoesOn),

        new(GasIsPaid, "perpetual-margin.chain", "*",
            "The exchange's keepers pay any gas price, so congestion reaches them only as a lower chance of inclusion. "
            + "No measure includes their cost."),

        new(GradualMoveLosesAsMuch, "balanced-portfolio.oracle", "*",
            "The portfolio rebalances at the market price during a gradual move, as its owner would. The oracle only "
            + "decides its liquidation."),

        new(LargerFallHidesNoLoss, "balanced-portfolio.router treasury.router", "principal-token-venue",
            "The tokens that the thin pool cannot buy are valued at the market price. A sale there costs more."),

        new(StoppedDefenderIsAbsent, "optimistic-rollup.host", "*",
            "The slot names the sequencer's host. A rollup's watchers are other parties, which need only its parent."),
    ];
}
