using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Reaction time, block inclusion and gas cost of the keepers that liquidate positions for a reward.</summary>
/// <remarks>
/// <code>
/// probability of reacting in time = 1 - exp(-time / (keeperLatency + gatewayDelay))
/// probability of inclusion        = 1 - (1 - inclusion)^blocks
/// </code>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="gatewayDelay">
/// Slot and output, such as "gateway.delay", that give the delay of keepers' requests on their way to the chain. The
/// gateway is the service, such as an RPC provider, through which they send these requests.
/// </param>
public sealed class Keepers(Keepers.Parameters p, string gatewayDelay) : Part
{
    public sealed record Parameters : PartParameters
    {
        /// <summary>Mean reaction time of keepers (assumed).</summary>
        [Bounds(0, 86_400), Uncertain("slower keepers", AdverseDirection.Higher)]
        public Quantity<Second> KeeperLatency { get; init; } = new(12);

        /// <summary>Gas used by one liquidation (350k for a loan; assumed for a margin position).</summary>
        [Bounds(0, 10e6)] public Quantity<Gas> LiquidationGas { get; init; } = new(350_000);
    }

    /// <summary>Gas cost of a transaction.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>Probability per block that a standard bid is included.</summary>
    public Lane<Fraction> Inclusion { get; } = Lane.Input<Fraction>("chain.inclusion", fallback: 1);

    /// <summary>True while the chain or sequencer produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>
    /// Switch that pauses the protocol. While it is on, liquidations, borrowing, deposits and withdrawals stop, but
    /// interest and funding still accrue.
    /// </summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Number of blocks produced in this tick, or 1 if no chain is connected.</summary>
    public Lane<Block> Blocks { get; } = Lane.Input<Block>("chain.blocks", fallback: 1);

    /// <summary>Time that keepers' requests take to reach the chain.</summary>
    public Lane<Second> GatewayDelay { get; } = Lane.Input<Second>(gatewayDelay, fallback: 0);

    /// <summary>Gas used by liquidations in this tick.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>Returns the paths on which the chain produces blocks and the protocol is not paused.</summary>
    public Mask IsOpen(int i) => ChainIsUp[i] & !Halted.IsOn(i);

    /// <summary>Returns the gas cost of one liquidation in dollars.</summary>
    public Vec Cost(int i) => GasCost.Compute(i, p.LiquidationGas);

    /// <summary>Returns the share of keepers that react within the given time.</summary>
    public Vec ReactionProbability(double seconds, int i)
    {
        var latency = p.KeeperLatency + GatewayDelay[i];
        return Vec.Select(latency > 0, -LaneMath.Expm1(-seconds / latency), 1);
    }

    /// <summary>Returns the probability that a standard bid is included within a number of blocks.</summary>
    public Vec InclusionProbability(Vec blocks, int i) => 1 - LaneMath.Pow(1 - Vec.Clamp(Inclusion[i], 0, 1), blocks);
}
