using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Reaction time, block inclusion and gas cost of the keepers that liquidate positions for a reward.</summary>
/// <remarks>
/// <para>
/// Keepers make one attempt per block. The time that they have for it is the time since the previous block, however
/// many ticks it spans. Time during a halt does not count. Without a chain, there is a block every 12 seconds.
/// </para>
/// <code>
/// probability of acting in a block = inclusion * (1 - exp(-time / (keeperLatency + gatewayDelay)))
/// </code>
/// <para>Keepers do not act while their gateway is down.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="gatewayDelay">
/// Slot and output, such as "gateway.delay", that give the delay of keepers' requests on their way to the chain. The
/// gateway is the service, such as an RPC provider, through which they send these requests.
/// </param>
public sealed class Keepers(Keepers.Parameters p, string gatewayDelay) : Part
{
    /// <summary>Time between blocks if no chain is connected, in seconds (Ethereum).</summary>
    public const double DefaultBlockSeconds = 12;

    public sealed record Parameters : PartParameters
    {
        /// <summary>
        /// Mean reaction time of keepers. It is assumed to be about a block. In 1,296 liquidations on Aave v3, it was
        /// typically 12 s and up to 75 s, but those figures are lower bounds.
        /// </summary>
        [Plausible(1, 75)]
        [Bounds(0, 86_400), Uncertain("slower keepers", AdverseDirection.Higher)]
        [DelaysLosses(Multiple = 4)]
        public Quantity<Second> KeeperLatency { get; init; } = new(12);

        /// <summary>
        /// Gas used by one liquidation (350k for a loan; assumed for a margin position). For an account of options, it
        /// is the part that does not depend on the number of positions (620k on Derive).
        /// </summary>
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

    /// <summary>Number of blocks produced in this tick, or -1 if no chain is connected.</summary>
    public Lane<Block> Blocks { get; } = Lane.Input<Block>("chain.blocks", fallback: -1);

    /// <summary>Time that keepers' requests take to reach the chain.</summary>
    public Lane<Second> GatewayDelay { get; } = Lane.Input<Second>(gatewayDelay, fallback: 0);

    /// <summary>True while the gateway passes on keepers' requests.</summary>
    public FlagLane GatewayIsUp { get; } = FlagLane.Input("gateway.isUp", fallback: true);

    /// <summary>Gas used by liquidations in this tick.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>Length of the ticks since the latest block, not counting this tick or a halt.</summary>
    public Lane<Second> TimeSinceBlock { get; } = Lane.State<Second>();

    /// <summary>Returns the paths on which the chain produces blocks and the protocol is not paused.</summary>
    public Mask IsOpen(int i) => ChainIsUp[i] & !Halted.IsOn(i);

    /// <summary>Returns the gas cost of one liquidation in dollars.</summary>
    public Vec Cost(int i) => GasCost.Compute(i, p.LiquidationGas);

    /// <summary>Returns the expected number of blocks in this tick.</summary>
    public Vec GetBlocks(in Tick tick, int i) =>
        Vec.Select(Blocks[i] < 0, tick.Seconds * (1 / DefaultBlockSeconds), Blocks[i]);

    /// <summary>Returns the share of keepers that react within the given time.</summary>
    public Vec ReactionProbability(Vec seconds, int i) => ReactionProbability(seconds, GetLatency(i));

    /// <summary>Returns the attempts in this tick of keepers that make a standard bid.</summary>
    public Attempts GetAttempts(in Tick tick, int i) => GetAttempts(tick, GetLatency(i), Inclusion[i], i);

    /// <summary>Returns the attempts in this tick of any agent that sends transactions to the chain.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="latency">Mean reaction time of the agent, in seconds.</param>
    /// <param name="inclusion">Probability that its transaction is included in a block.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Attempts GetAttempts(in Tick tick, Vec latency, Vec inclusion, int i)
    {
        // A fractional number of blocks stands for slots that are each filled with some probability.
        const double RoundingError = 1e-9;
        var blocks = GetBlocks(tick, i);
        var slots = Vec.Max(-Vec.Floor(RoundingError - blocks), 1);
        var interval = Vec.Where(blocks > 0, tick.Seconds / blocks);
        var success = Vec.Clamp(inclusion, 0, 1) * Vec.Min(blocks / slots, 1);
        var later = success * ReactionProbability(interval, latency);
        var waited = TimeSinceBlock[i];
        var first = (waited > 0).Any ? success * ReactionProbability(interval + waited, latency) : later;
        var laterProbability = (slots > 1).Any ? 1 - LaneMath.Pow(1 - later, slots - 1) : 0;
        return new Attempts(first, first + (1 - first) * laterProbability, first + (slots - 1) * later);
    }

    /// <summary>Carries the time since the latest block over to the next tick. Call it last in every tick.</summary>
    public void EndTick(in Tick tick, int i) =>
        TimeSinceBlock[i] = Vec.Where(Vec.Equal(Blocks[i], 0) & ChainIsUp[i], TimeSinceBlock[i] + tick.Seconds);

    /// <summary>Returns keepers' mean reaction time with the gateway's delay, which is infinite in an outage.</summary>
    public Vec GetLatency(int i) =>
        Vec.Select(GatewayIsUp[i], p.KeeperLatency + GatewayDelay[i], double.PositiveInfinity);

    /// <summary>Returns the probability that a standard bid is included within a number of blocks.</summary>
    public Vec InclusionProbability(Vec blocks, int i) => 1 - LaneMath.Pow(1 - Vec.Clamp(Inclusion[i], 0, 1), blocks);

    private static Vec ReactionProbability(Vec seconds, Vec latency) =>
        Vec.Select(latency > 0, -LaneMath.Expm1(-seconds / latency), 1);
}
