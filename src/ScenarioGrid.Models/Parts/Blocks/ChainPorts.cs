namespace ScenarioGrid.Models.Parts.Blocks;

/// <summary>Common ports through which a chain or a rollup serves the protocols deployed on it.</summary>
/// <remarks>
/// <code>
/// delay = block time + time halted so far                      during a halt, when nothing is included
/// reorg = increase of the reorg stress input                   blocks reorganised, once per shock
/// </code>
/// <para>
/// A standard bid is renewed in each block, at the market price or by a fixed rule in the proportions of all bidders.
/// On a sharded chain, the home app is the application whose fees and delays the chain reports.
/// </para>
/// </remarks>
/// <param name="finality">Aggregation over time of the finality delay measure.</param>
/// <param name="gasPerBlock">Gas that the chain can execute per block.</param>
public sealed class ChainPorts(Aggregation finality, double gasPerBlock) : Part
{
    /// <summary>Upper limit on the delay that congestion causes, in seconds.</summary>
    public const double MaxDelay = 86_400;

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Switch that halts the chain. While it is on, no blocks are produced.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Gas that protocols and traders used in the previous tick. It adds to the demand in this tick.</summary>
    public Lane<Gas> ProtocolGas { get; } = Lane.Inbox<Gas>();

    /// <summary>Gas that the chain can execute per block. On a sharded chain, it is per shard.</summary>
    [Bounds(0)] public Lane<Gas> GasPerBlock { get; } = Lane.Output<Gas>(gasPerBlock);

    /// <summary>Gas for which lenders claim block space in this tick.</summary>
    public Lane<Gas> GasClaim { get; } = Lane.Inbox<Gas>();

    /// <summary>Total of those claims. It stays 0 if the block space is not shared.</summary>
    public Lane<Gas> TotalGasClaim { get; } = Lane.Output<Gas>();

    /// <summary>Duration of the current halt.</summary>
    public Lane<Second> HaltTime { get; } = Lane.State<Second>();

    /// <summary>True while blocks are produced.</summary>
    [DisplayName("share of time open")]
    public FlagLane IsUp { get; } = FlagLane.Output(true, Aggregation.Mean);

    /// <summary>
    /// Expected number of blocks produced in this tick, allowing for missed slots. On a sharded chain, it is per shard.
    /// </summary>
    [Bounds(0)] public Lane<Block> Blocks { get; } = Lane.Output<Block>();

    /// <summary>
    /// Expected blocks per second, allowing for missed slots. Unlike blocks, it is also positive in a tick that lies
    /// between two blocks.
    /// </summary>
    [Bounds(0)] public Lane<PerSecond> BlockRate { get; } = Lane.Output<PerSecond>();

    /// <summary>Gas price. The measure is its mean over the ticks.</summary>
    [Bounds(0)] public Lane<Gwei> GasPrice { get; } = Lane.Output<Gwei>(0, Aggregation.Mean);

    /// <summary>Gas price. The measure is its maximum over the ticks.</summary>
    [Bounds(0)] public Lane<Gwei> GasPriceMax { get; } = Lane.Output<Gwei>(0, Aggregation.Max);

    /// <summary>Price of the token that pays for gas.</summary>
    [Bounds(0)] public Lane<UsdPerToken> NativePrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>
    /// Probability per block that a standard bid is included. On a sharded chain, it is the reciprocal of the home
    /// app's expected delay in slots, including cross-shard messages and retries.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> Inclusion { get; } = Lane.Output<Fraction>(1);

    /// <summary>
    /// Probability per block that a fixed bid is included. A fixed bid is a multiple of the usual price and does not
    /// follow the market.
    /// </summary>
    [DisplayName("open to fixed gas bids")]
    [Bounds(0, 1)] public Lane<Fraction> StaticInclusion { get; } = Lane.Output<Fraction>(1, Aggregation.Mean);

    /// <summary>
    /// Expected time until a standard bid is executed, including any calls to other shards. A halt counts for as long
    /// as it has lasted, and congestion for at most a day. The measure is its mean over the ticks.
    /// </summary>
    [Bounds(0)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Expected time until a standard bid is executed. The measure is its maximum over the ticks.</summary>
    [DisplayName("longest delay")]
    [Bounds(0)] public Lane<Second> DelayMax { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>
    /// Queueing time that a higher bid cannot shorten. It is 0 on chains that order transactions by fee.
    /// </summary>
    [Bounds(0, MaxDelay)] public Lane<Second> QueueTime { get; } = Lane.Output<Second>();

    /// <summary>Expected time until a transaction included now is final.</summary>
    [Bounds(0)] public Lane<Second> FinalityDelay { get; } = Lane.Output<Second>(0, finality);

    /// <summary>Time by which the last final block is older than usual, if finality can stall without a halt.</summary>
    [Bounds(0)] public Lane<Second> StallTime { get; } = Lane.Output<Second>();

    /// <summary>
    /// Number of blocks that a shock or an attacker reorganises. It applies in the tick in which it rises.
    /// </summary>
    [StartsLoss] public Lane<Block> Reorg { get; } = Lane.StressInput<Block>(0);

    /// <summary>Value of the reorg stress input in the previous tick.</summary>
    public Lane<Block> PreviousReorg { get; } = Lane.State<Block>();

    /// <summary>Number of blocks reorganised in the tick.</summary>
    [Bounds(0)] public Lane<Block> ReorgDepth { get; } = Lane.Output<Block>();

    /// <summary>Time between blocks.</summary>
    [Bounds(0)] public Lane<Second> BlockInterval { get; } = Lane.Output<Second>();

    /// <summary>Updates the halt duration and the reorg depth.</summary>
    public void UpdateStatus(int i, Mask up, double seconds)
    {
        ReorgDepth[i] = Vec.Where(up, Vec.Max(Reorg[i] - PreviousReorg[i], 0));
        PreviousReorg[i] = Reorg[i];
        IsUp[i] = up;
        HaltTime[i] = Vec.Select(up, 0, HaltTime[i] + seconds);
    }

    /// <summary>
    /// Publishes the block time and the delay. During a halt nothing is included, and the delay is the halt duration
    /// plus the block time.
    /// </summary>
    public void PublishDelay(int i, Mask up, Vec blockTime)
    {
        BlockInterval[i] = blockTime;
        if (!up.All)
        {
            Inclusion[i] = Vec.Where(up, Inclusion[i]);
            Delay[i] = Vec.Select(up, Delay[i], blockTime + HaltTime[i]);
        }

        DelayMax[i] = Delay[i];
    }

    /// <summary>Publishes the condition. Call it last in every step.</summary>
    public void PublishCondition(int i)
    {
        Condition.IsOperating[i] = IsUp[i];
        Condition.ServiceDelay[i] = Delay[i] + FinalityDelay[i];
    }

    /// <inheritdoc cref="IDepthProvider.PublishClaims"/>
    public void PublishClaims(int i) => TotalGasClaim[i] = GasClaim[i];
}
