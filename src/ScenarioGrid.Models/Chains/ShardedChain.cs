using ScenarioGrid.Models.Chains.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Parts.Blocks;

namespace ScenarioGrid.Models.Chains;

/// <summary>
/// Sharded chain in which each shard has its own blocks and fee market. Apps are assigned to shards by a hash, and a
/// balancer can move or split them.
/// </summary>
/// <remarks>
/// <para>
/// The A apps share the normal traffic by Zipf's law, and app 0 is the busiest (the hot app). The hot app's traffic has
/// its own random fluctuations and stress input. The scenario's protocols belong to the home app. Gas is measured in
/// gas targets per slot. S is the number of shards, and d the demand of an unsharded chain. Each shard s has an
/// EIP-1559 fee market with a backlog, as in proof-of-stake-chain. Split traffic counts 1 / S on every shard. Means
/// over the shards are weighted by load.
/// </para>
/// <code>
/// load(s)          = load * S * d * (share of the traffic that is on shard s)
/// wait(s)          = gas demanded / gas used                                     slots until inclusion
/// message delay    = slot * (rounds + mean wait)
/// cross            = (crossAppShare + (1 - crossAppShare) * share of split traffic) * (1 - 1 / S)
/// f                = 1 - (1 - failure) * (1 - mean of (1 - 1 / wait(s))^timeoutBlocks)
/// delay            = (slot * wait(home shard) + cross * message delay) / (1 - cross * f)
/// inclusion        = slot / delay
/// failedMessages   = transactions * cross * f
/// static inclusion = inclusion if bidMultiple * (24-hour median gas price) >= base fee + tip, else 0
/// </code>
/// <para>
/// Here cross is the share of transactions that send a message to another shard, and f the probability that a message
/// fails. Failed transactions are retried. The published fees and delays are those of the home app's shard. Protocol
/// gas is also used on that shard.
/// </para>
/// <para>
/// The state of the shards has one row per shard, and that of the apps one row per app. The hash assignment is drawn
/// once per path, and the hot app starts on shard 0. An app keeps running while it is moved. All bids follow the
/// market. A tick costs about 60 operations per path, shard and slot until the shard's fee reaches equilibrium. It
/// costs 5 more per app when a migration starts or ends.
/// </para>
/// <para>
/// Source: EIP-1559. Cross-shard messages as two-phase receipts: Buterin, "Cross-shard contract yanking" (2018). The
/// rest is derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   chain: {kind: sharded-chain, shards: 8, assignment: static-hash,
///     load: 50 %}
/// </code></example>
[Component("sharded-chain", Family.Chains)]
[HasOneNativePrice]
[Slot(
    "market",
    "Market of the gas token, in place of nativePrice. It sets the dollar cost of gas, and its turbulence raises "
    + "the demand for blocks. A fall in its price does not stop the chain.")]
[MainParameters(
    "shards", "assignment", "load", "apps", "crossAppShare", "zipfExponent", "gasLimit", "slot", "threshold",
    "migrationDelay")]
[MainMeasures("throughput", "imbalance", "crossShardDelay", "gasPriceMax")]
public sealed class ShardedChain(ShardedChain.Parameters p) : Component, IDepthProvider
{
    private const int HotDraw = 1;

    private readonly FeeMarket _market = p.Gas.CreateFeeMarket(p.MinimumBaseFee);
    private readonly int _shards = (int)p.Balancer.Shards;
    private readonly double _transactionsPerTarget = p.GasLimit / p.Gas.Elasticity / p.TransactionGas;

    /// <summary>Totals over the shards after the blocks of a tick.</summary>
    private struct ShardTotals
    {
        /// <summary>Gas used, in gas targets.</summary>
        public Vec Used;

        /// <summary>Gas dropped, in gas targets.</summary>
        public Vec Dropped;

        /// <summary>Highest fee of any shard.</summary>
        public Vec Fee;

        /// <summary>Total load.</summary>
        public Vec Load;

        /// <summary>Load-weighted sum of the slots until inclusion.</summary>
        public Vec Waits;

        /// <summary>Load-weighted sum of the timeout probabilities.</summary>
        public Vec Timeouts;

        /// <summary>Gas used on the home app's shard.</summary>
        public Vec HomeUsed;

        /// <summary>Gas demanded on the home app's shard.</summary>
        public Vec HomeDemand;

        /// <summary>Fee on the home app's shard.</summary>
        public Vec HomeFee;
    }

    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Demand for block space and the fee rule.</summary>
        public GasMarketParameters Gas { get; init; } = new();

        /// <summary>Assignment of apps to shards.</summary>
        public ShardBalancerParameters Balancer { get; init; } = new();

        /// <summary>
        /// Normal demand at the reference fee, divided by the total gas target of all shards (assumed, not calibrated).
        /// </summary>
        [Bounds(0.01, 10), Uncertain("more traffic", AdverseDirection.Higher)]
        public Quantity<Fraction> Load { get; init; } = new(0.5);

        /// <summary>Share of transactions that call another app, on any shard (assumed, not calibrated).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> CrossAppShare { get; init; } = new(0.3);

        /// <summary>
        /// Slots that a cross-shard message takes, in addition to its inclusion on the destination shard (assumed: one
        /// for the proof and one for the receipt).
        /// </summary>
        [Bounds(0, 1000, IsInteger = true)] public Quantity<Count> Rounds { get; init; } = new(2);

        /// <summary>
        /// Probability that a cross-shard message fails for reasons other than congestion (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 0.5)] public Quantity<Fraction> Failure { get; init; } = new(0.001);

        /// <summary>
        /// Number of blocks after which a message fails if the destination shard has not included it (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(1, 1000, IsInteger = true)] public Quantity<Count> TimeoutBlocks { get; init; } = new(20);

        /// <summary>Time until a block is final (two and a half epochs of Ethereum).</summary>
        [Sourced("Ethereum")] [DelaysNoLosses]
        [Bounds(0, 604_800)] public Quantity<Second> FinalityTime { get; init; } = new(960);

        /// <summary>Gas limit of one shard's block.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(1e6, 1e10)] public Quantity<Gas> GasLimit { get; init; } = new(30e6);

        /// <summary>
        /// Gas per transaction, used to convert gas into transaction counts (assumed, not calibrated).
        /// </summary>
        [Bounds(21_000, 1e7)] public Quantity<Gas> TransactionGas { get; init; } = new(150_000);

        /// <summary>
        /// Minimum base fee of a shard. Without it, demand would be unbounded as the fee approaches zero (assumed, not
        /// calibrated).
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(1e-6, 10_000)] public Quantity<Gwei> MinimumBaseFee { get; init; } = new(1);

        /// <summary>
        /// Long-run standard deviation of the hot app's own log demand, in addition to that of the chain (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 3)] public Quantity<Number> HotDeviation { get; init; } = new(0.3);

        /// <summary>
        /// Bid under the fixed rule, as a multiple of the median gas price of the last 24 hours (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0.1, 100)] public Quantity<Number> BidMultiple { get; init; } = new(2);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (MinimumBaseFee > Gas.ReferenceBaseFee)
            {
                yield return ("minimumBaseFee", $"minimumBaseFee is {MinimumBaseFee.Value:0.####} gwei; it must be at "
                    + $"most referenceBaseFee, which is {Gas.ReferenceBaseFee.Value:0.####} gwei");
            }
        }
    }

    /// <summary>Ports that protocols on the chain read.</summary>
    public ChainPorts ChainPorts { get; } = new(Aggregation.Max, p.GasLimit);

    /// <summary>Gas limit of a block, which no transaction can exceed.</summary>
    public Lane<Gas> BlockGasLimit { get; } = Lane.Output<Gas>(p.GasLimit);

    /// <summary>Demand for block space.</summary>
    public GasMarket GasMarket { get; } = new(p.Gas);

    /// <summary>Assignment of apps to shards.</summary>
    public ShardBalancer ShardBalancer { get; } = new(p.Balancer);

    /// <summary>Multiplier on the demand for the hot app only.</summary>
    public Lane<Number> HotAppMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Additional random fluctuations of the hot app's demand.</summary>
    public DemandFluctuations Hot { get; } = new(p.Gas.DemandHalfLife, p.HotDeviation, HotDraw);

    /// <summary>Base fee of each shard.</summary>
    public Lane<Gwei> ShardFee { get; } = Lane.State<Gwei>(0, (int)p.Balancer.Shards);

    /// <summary>Demand at each shard's base fee, as a multiple of its demand at the reference fee.</summary>
    public Lane<Number> ShardWillingness { get; } = Lane.State<Number>(1, (int)p.Balancer.Shards);

    /// <summary>Pending gas on each shard, in gas targets.</summary>
    public Lane<Number> ShardBacklog { get; } = Lane.State<Number>(0, (int)p.Balancer.Shards);

    /// <summary>Median gas price on the home app's shard over the last day, which fixed bids follow.</summary>
    public DailyMedian<Gwei> DailyMedian { get; } = new();

    /// <summary>Highest base fee of all shards.</summary>
    [Bounds(0)] public Lane<Gwei> HottestBaseFee { get; } = Lane.Output<Gwei>(0, Aggregation.Max);

    /// <summary>Gas used by all shards, divided by their total gas limit.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0, 1)] public Lane<Fraction> Throughput { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Transactions abandoned in this tick after being outbid, on all shards.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Count> DroppedTransactions { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <summary>Transactions executed in the tick, on all shards.</summary>
    public Lane<Count> Executed { get; } = Lane.State<Count>();

    /// <summary>Cross-shard messages in the tick.</summary>
    public Lane<Count> Messages { get; } = Lane.State<Count>();

    /// <summary>Expected additional delay of a cross-shard message, capped at a day.</summary>
    [Bounds(0, ChainPorts.MaxDelay)] [MeanOver(nameof(Messages))]
    public Lane<Second> CrossShardDelay { get; } = Lane.Output<Second>(0, Aggregation.Mean);

    /// <summary>Share of transactions that need more than one shard.</summary>
    [Bounds(0, 1)] [MeanOver(nameof(Executed))]
    public Lane<Fraction> CrossShardShare { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Transactions in this tick that succeeded on one shard and failed on the other, on all shards.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Count> FailedMessages { get; } = Lane.Output<Count>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? BlockSeconds => p.Gas.Slot;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [new(5 * p.Gas.Slot, "messages time out at the mean congestion of a tick") { AppliesOnlyUnderStress = true }];

    /// <inheritdoc/>
    public void PublishClaims(int i) => ChainPorts.PublishClaims(i);

    protected override void Start(in Tick tick, int i)
    {
        ShardBalancer.Start(tick, i);
        ChainPorts.FinalityDelay[i] = p.FinalityTime;
        ChainPorts.BlockInterval[i] = p.Gas.Slot;
        ChainPorts.NativePrice[i] = GasMarket.MarketPrice[i];
        GasMarket.Utilisation[i] = 1;
        var traffic = ShardBalancer.ComputeTraffic(i, p.Load * _shards, 1);
        ShardBalancer.Publish(i, ShardBalancer.FindExtremes(i, traffic), traffic);
        var initial = new ShardTotals();
        for (var shard = 0; shard < _shards; shard++)
        {
            var load = traffic.Demand * ShardBalancer.ShareOf(traffic, shard, i);
            var state = _market.Equilibrium(load);
            StoreShardState(shard, i, state);
            initial.Load += load;
            initial.Used += Vec.Min(load * state.DemandFactor, p.Gas.Elasticity);
            initial.Fee = Vec.Max(initial.Fee, state.Fee);
            initial.HomeFee = shard == (int)p.Balancer.HomeShard ? state.Fee : initial.HomeFee;
        }

        initial.Waits = initial.Load;
        initial.HomeUsed = 1.0;
        initial.HomeDemand = 1.0;
        Publish(i, slots: 1, up: true, traffic, initial);
        DailyMedian.Start(i, ChainPorts.GasPrice[i]);
    }

    protected override void BeginTick(in Tick tick)
    {
        DailyMedian.Begin(tick);
        Hot.Begin(tick);
        GasMarket.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        GasMarket.DemandFluctuations.Step(tick, i);
        Hot.Step(tick, i);
        var up = !ChainPorts.Halted.IsOn(i);
        ChainPorts.UpdateStatus(i, up, tick.Seconds);
        ChainPorts.NativePrice[i] = GasMarket.MarketPrice[i];
        ChainPorts.FinalityDelay[i] = p.FinalityTime + ChainPorts.HaltTime[i];
        ChainPorts.Blocks[i] = Vec.Where(up, GasMarket.Slots);
        ChainPorts.BlockRate[i] = Vec.Where(up, 1 / p.Gas.Slot);
        var hotMultiple = HotAppMultiple[i] * Hot.Multiple(i);
        var traffic = ShardBalancer.ComputeTraffic(i, Demand(i), hotMultiple);
        var extremes = ShardBalancer.FindExtremes(i, traffic);
        ShardBalancer.Publish(i, extremes, traffic);
        DroppedTransactions[i] = 0;
        FailedMessages[i] = 0;
        Executed[i] = 0;
        Messages[i] = 0;
        var protocolDemand = GasMarket.TakeProtocolGas(
            tick, i, ChainPorts.ProtocolGas[i], GasMarket.BaseFee[i], p.GasLimit / p.Gas.Elasticity);
        if (GasMarket.Slots > 0)
        {
            var sums = ClearShards(i, traffic, protocolDemand, up.ToIndicator());
            Publish(i, GasMarket.Slots, up, traffic, sums);
        }

        ChainPorts.PublishDelay(i, up, p.Gas.Slot);
        var offered = p.BidMultiple * DailyMedian.MedianOfDay[i];
        ChainPorts.StaticInclusion[i] = Vec.Where(offered >= ChainPorts.GasPrice[i], ChainPorts.Inclusion[i]);
        DailyMedian.Record(i, ChainPorts.GasPrice[i]);
        ShardBalancer.Balance(i, Vec.Where(up, tick.Seconds), p.Gas.Slot, hotMultiple, traffic, extremes);
        ChainPorts.PublishCondition(i);
    }

    /// <summary>Returns the total demand when the hot app is at its normal level, in gas targets per slot.</summary>
    private Vec Demand(int i) =>
        p.Load * _shards * GasMarket.DemandFluctuations.Multiple(i) * GasMarket.SurgeMultiplier(i);

    private void StoreShardState(int shard, int i, in FeeMarket.State state)
    {
        ShardFee[shard, i] = state.Fee;
        ShardWillingness[shard, i] = state.DemandFactor;
        ShardBacklog[shard, i] = state.Waiting;
    }

    private ShardTotals ClearShards(int i, in ShardBalancer.Traffic traffic, Vec protocolDemand, Vec proposing)
    {
        var sums = new ShardTotals();
        var home = ShardBalancer.Placement[(int)p.Balancer.HomeApp, i];
        for (var shard = 0; shard < _shards; shard++)
        {
            var isHome = Vec.Equal(home, shard);
            var load = traffic.Demand * ShardBalancer.ShareOf(traffic, shard, i);
            load += Vec.Where(isHome, protocolDemand);
            var state = new FeeMarket.State
            {
                Fee = ShardFee[shard, i],
                DemandFactor = ShardWillingness[shard, i],
                Waiting = ShardBacklog[shard, i],
            };
            _market.ClearWithFastForward(ref state, GasMarket.Slots, load, proposing);
            StoreShardState(shard, i, state);
            var isFull = state.Demanded > state.Used;
            sums.Used += state.Used;
            sums.Dropped += state.Dropped;
            sums.Fee = Vec.Max(sums.Fee, state.Fee);
            sums.Load += load;
            sums.Waits += load * SlotsToInclusion(state.Used, state.Demanded);
            if (isFull.Any)
            {
                var missed = Vec.Where(isFull, 1 - state.Used / state.Demanded);
                sums.Timeouts += load * Power(missed, (int)p.TimeoutBlocks);
            }

            sums.HomeUsed = Vec.Select(isHome, state.Used, sums.HomeUsed);
            sums.HomeDemand = Vec.Select(isHome, state.Demanded, sums.HomeDemand);
            sums.HomeFee = Vec.Select(isHome, state.Fee, sums.HomeFee);
        }

        return sums;
    }

    /// <summary>Returns the number of slots until an adaptive bid is included.</summary>
    private Vec SlotsToInclusion(Vec used, Vec demanded) =>
        Vec.Select(demanded > used, Vec.Min(demanded / used, ChainPorts.MaxDelay / p.Gas.Slot), 1);

    private static Vec Power(Vec value, int exponent)
    {
        Vec power = 1;
        for (; exponent > 0; exponent >>= 1)
        {
            power = (exponent & 1) != 0 ? power * value : power;
            value *= value;
        }

        return power;
    }

    private void Publish(int i, int slots, Mask up, in ShardBalancer.Traffic traffic, in ShardTotals sums)
    {
        GasMarket.BaseFee[i] = sums.HomeFee;
        GasMarket.SetTip(i, up, sums.HomeUsed, sums.HomeDemand);
        ChainPorts.GasPrice[i] = GasMarket.BaseFee[i] + GasMarket.Tip[i];
        ChainPorts.GasPriceMax[i] = ChainPorts.GasPrice[i];
        HottestBaseFee[i] = sums.Fee;
        GasMarket.Utilisation[i] = Vec.Min(sums.HomeUsed * (1.0 / slots), p.Gas.Elasticity);
        DroppedTransactions[i] = sums.Dropped * _transactionsPerTarget;
        Throughput[i] = Vec.Min(sums.Used / (p.Gas.Elasticity * slots * _shards), 1);
        PublishMessages(i, up, traffic, sums);
    }

    private void PublishMessages(int i, Mask up, in ShardBalancer.Traffic traffic, in ShardTotals sums)
    {
        var hasLoad = sums.Load > 0;
        var meanWaitSlots = Vec.Select(hasLoad, sums.Waits / sums.Load, 1);
        var timeoutProbability = Vec.Where(hasLoad, sums.Timeouts / sums.Load);
        var failureProbability = 1 - (1 - p.Failure) * (1 - timeoutProbability);
        var splitShare = Vec.Where(hasLoad, traffic.Even * _shards / traffic.Sum);
        var crossShare = (p.CrossAppShare + (1 - p.CrossAppShare) * Vec.Min(splitShare, 1)) * (1 - 1.0 / _shards);
        var crossShardDelay = p.Gas.Slot * (p.Rounds + meanWaitSlots);
        var attemptDelay = p.Gas.Slot * SlotsToInclusion(sums.HomeUsed, sums.HomeDemand) + crossShare * crossShardDelay;
        ChainPorts.Delay[i] = Vec.Min(attemptDelay / (1 - crossShare * failureProbability), ChainPorts.MaxDelay);
        ChainPorts.Inclusion[i] = Vec.Where(up, Vec.Min(p.Gas.Slot / ChainPorts.Delay[i], 1));
        CrossShardDelay[i] = Vec.Min(crossShardDelay, ChainPorts.MaxDelay);
        CrossShardShare[i] = crossShare;
        Executed[i] = sums.Used * _transactionsPerTarget;
        Messages[i] = Executed[i] * crossShare;
        FailedMessages[i] = Messages[i] * failureProbability;
    }
}
