using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Whoever liquidates for a reward: when he reacts, gets into a block, and what it costs.</summary>
/// <remarks>
/// <code>
/// reacting = 1 - exp(-time / (latency + delay of the gateway))
/// included = 1 - (1 - inclusion)^blocks
/// </code>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="gatewayDelay">Delay of the requests that keepers send through a gateway.</param>
public sealed class Keepers(Keepers.Parameters p, string gatewayDelay) : Part
{
    public sealed record Parameters : PartParameters
    {
        /// <summary>Mean time until keepers react (assumption).</summary>
        [Bounds(0, 86_400), Chance("slower keepers", Worse.Higher)]
        public Quantity<Second> KeeperLatency { get; init; } = new(12);

        /// <summary>Gas of one liquidation (lending 350k; of a margin position an assumption).</summary>
        [Bounds(0, 10e6)] public Quantity<Gas> LiquidationGas { get; init; } = new(350_000);
    }

    /// <summary>What a transaction costs.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>Probability per block that a standard bid is included.</summary>
    public Lane<Fraction> Inclusion { get; } = Lane.Input<Fraction>("chain.inclusion", absent: 1);

    /// <summary>1 while the chain (or sequencer) makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on the protocol is paused: nothing is liquidated, borrowed, paid in or out, but interest and
    /// funding go on.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Blocks made this tick; one without a chain.</summary>
    public Lane<Block> Blocks { get; } = Lane.Input<Block>("chain.blocks", absent: 1);

    /// <summary>Time that keepers' requests take on their way to the chain.</summary>
    public Lane<Second> GatewayDelay { get; } = Lane.Input<Second>(gatewayDelay, absent: 0);

    /// <summary>Gas of the tick's liquidations.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>Where transactions reach the protocol: the chain makes blocks, and nobody has paused it.</summary>
    public Mask IsOpen(int i) => (ChainIsUp[i] > 0.5) & (Halted[i] < 0.5);

    /// <summary>Dollars of gas for one liquidation.</summary>
    public Vec Cost(int i) => GasBill.Of(i, p.LiquidationGas);

    /// <summary>Share of keepers who react within some seconds.</summary>
    public Vec Reacting(double seconds, int i)
    {
        var latency = p.KeeperLatency + GatewayDelay[i];
        return Vec.Select(latency > 0, -LaneMath.Expm1(-seconds / latency), 1);
    }

    /// <summary>Probability that a standard bid is included within some blocks.</summary>
    public Vec Included(Vec blocks, int i) => 1 - LaneMath.Pow(1 - Vec.Clamp(Inclusion[i], 0, 1), blocks);
}
