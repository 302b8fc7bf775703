using ScenarioGrid.Models.Chains.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Parts.Blocks;

namespace ScenarioGrid.Models.Chains;

/// <summary>Mechanism by which block space is sold.</summary>
public enum BlockAuction
{
    /// <summary>A base fee that is burned, and a tip (EIP-1559).</summary>
    BaseFee,

    /// <summary>
    /// First-price auction. Each user pays their bid, and the block size equals the gas target (Ethereum until 2021).
    /// </summary>
    FirstPrice,
}

/// <summary>Reference gas price for bidders with a fixed rule.</summary>
public enum BidRule
{
    /// <summary>A slow geometric average.</summary>
    SlowAverage,

    /// <summary>The median of the last 24 hourly prices.</summary>
    DailyMedian,
}

/// <summary>Proof-of-stake base chain with slots, an EIP-1559 fee market and finality by epochs of votes.</summary>
/// <remarks>
/// <para>
/// A slot is the time allotted to one block. Gas is measured in gas targets (gas limit / elasticity) per slot. The
/// equations apply per slot, and a prime marks the next slot's value. Here p is the share of slots that contain a
/// block, b the base fee, b0 the reference base fee, e the demand elasticity and Q the backlog. The demand d at the
/// reference fee includes random fluctuations and surges. A is the reference gas price of the fixed bidding rule.
/// </para>
/// <code>
/// demanded  = d * (b / b0)^-e + Q
/// used      = min(elasticity * p, demanded)
/// b'        = b * (1 + (used - p) / change denominator)      at least 7 wei; settles at b0 * (d / p)^(1 / e)
/// Q'        = (demanded - used) * min(1, (b' / b)^-e) * exp(-slot / mean life of a pending transaction)
/// fixed     = 1 if bidMultiple * A >= b + tip, else 0
/// inclusion = (1 - attackerShare) * (adaptiveBidders * used / demanded + (1 - adaptiveBidders) * fixed)
/// delay     = slot / (inclusion * p) + time halted so far
///             at most the delay of an adaptive bid + the time for which fixed bids have been too low
/// finality  = (finalityEpochs + 1/2) * epoch + time for which finality has stalled
/// </code>
/// <para>
/// Finality stalls in a halt or below 2/3 of the votes, and resumes after finalityEpochs epochs with enough votes. With
/// withheld votes and the proposer boost of 0.4, an attacker can reorganise z blocks if (z + 1) * attackerShare + 0.4
/// >= z * (1 - attackerShare).
/// </para>
/// <para>
/// Without a base fee (auction: first-price), a block holds the gas target and g is the price that clears demand. A bid
/// B is included with probability N(ln(B / g) / bidDeviation), where N is the standard normal distribution function.
/// Adaptive bidders choose B so that this probability equals bidConfidence. Blobs (the data that rollups post) have a
/// separate fee market.
/// </para>
/// <para>
/// Adaptive bidders follow the market. The others bid a fixed multiple of a slow average, like the keepers whose bids
/// failed in March 2020. The share of votes is participation * (1 - attackerShare) * the participation that a staking
/// component reports. If a tick is shorter than a slot, blocks are produced only at the ends of slots and demand
/// accumulates in between.
/// </para>
/// <para>
/// Missed slots are assumed to be evenly spread. A bid above the clearing price is always included, except in the
/// blocks of attackers, who censor.
/// </para>
/// <para>Source: EIP-1559; Buterin and Griffith, "Casper the friendly finality gadget" (2017); the Ethereum consensus
/// specification; D'Amato and Schwarz-Schilling, "Proposer boost considerations" (2022). Log-demand: daily average
/// gas price 2020-2021 (Etherscan), autoregression 0.9406 a day, innovation 0.312, times the elasticity. Coupling: gas
/// times 6 at a volatility of 497 % (12-13 March 2020) and times 3.4 at 376 % (19 May 2021) give beta 0.33 and
/// 0.28.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   ethereum: {kind: proof-of-stake-chain, market: eth, slot: 12s,
///     gasLimit: 60M gas, referenceBaseFee: 20 gwei}
/// </code></example>
[Component("proof-of-stake-chain", Family.Chains)]
[Protocol("Ethereum", Scope = "Models its slots, EIP-1559 fees, blobs and finality.")]
[HasOneNativePrice]
[Slot(
    "market",
    "Market of the gas token, in place of nativePrice. It sets the dollar cost of gas, and its turbulence raises "
    + "the demand for blocks. A fall in its price does not stop the chain.")]
[Slot(
    "stake",
    "Validators whose participation determines whether the chain finalises. Absent validators also miss blocks, "
    + "and leak stake while finality stalls. A theft by the validators neither halts nor reorganises the chain.")]
[MainParameters(
    "slot", "gasLimit", "referenceBaseFee", "tipMedian", "volatilityCoupling", "demandDeviation", "elasticity",
    "feeDenominator", "participation", "finalityEpochs")]
[MainMeasures("gasPriceMax", "delay", "finalityDelay", "downtime")]
public sealed class ProofOfStakeChain(ProofOfStakeChain.Parameters p) : Component, IDepthProvider
{
    private const double MinVotes = 2.0 / 3;
    private const double GweiPerToken = 1e9;
    private const double ProposerBoost = 0.4;

    private readonly FeeMarket _market = p.Gas.CreateFeeMarket(FeeMarket.ProtocolMinFee);

    private readonly FirstPriceMarket _firstPrice = new(
        p.Gas.DemandElasticity, p.Gas.ReferenceBaseFee, p.Gas.BacklogRetention);

    private readonly BlobMarket _blobs = new(
        p.BlobTarget, p.MaxBlobs, p.BlobUpdateFraction, p.BlobElasticity, p.ReferenceBlobFee);

    private readonly double _logBidMultiple = LaneMath.Log(p.BidMultiple);

    /// <summary>Log of the ratio of an adaptive bid to the clearing price in a first-price auction.</summary>
    private readonly double _logAdaptiveMarkup = p.Gas.BidDeviation * Gaussian.Inverse(p.BidConfidence);

    private double _averageWeight;

    /// <summary>Parameters that a campaign file can set.</summary>
    public sealed record Parameters : IConstrainedParameters
    {
        /// <summary>Demand for block space and the fee rule.</summary>
        public GasMarketParameters Gas { get; init; } = new();

        /// <summary>Slots of an epoch, the unit of voting.</summary>
        [Sourced("Ethereum")]
        [Bounds(1, 1024, IsInteger = true)] public Quantity<Count> EpochSlots { get; init; } = new(32);

        /// <summary>
        /// Epochs of votes needed to finalise a block. On average, a block waits a further half epoch.
        /// </summary>
        [Sourced("Ethereum")]
        [Bounds(1, 100, IsInteger = true)] public Quantity<Count> FinalityEpochs { get; init; } = new(2);

        /// <summary>Gas limit of a block (unverified; 30M until 2025).</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(1e6, 1e10)] public Quantity<Gas> GasLimit { get; init; } = new(60e6);

        /// <summary>
        /// Share of bidders who raise their bids with the market. The rest bid by a fixed rule (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> AdaptiveBidders { get; init; } = new(0.8);

        /// <summary>
        /// Maximum bid under the fixed rule, as a multiple of the reference gas price (assumed, not calibrated).
        /// </summary>
        [Bounds(0.1, 100)] public Quantity<Number> BidMultiple { get; init; } = new(2);

        /// <summary>
        /// Half-life of the slow geometric average in the fixed rule. 12 hours approximates a 24-hour median.
        /// </summary>
        [DelaysNoLosses]
        [Bounds(12, 31_536_000)] public Quantity<Second> BidHalfLife { get; init; } = new(43_200);

        /// <summary>Reference gas price that the fixed rule uses.</summary>
        public BidRule BidRule { get; init; } = BidRule.SlowAverage;

        /// <summary>Mechanism by which block space is sold.</summary>
        public BlockAuction Auction { get; init; } = BlockAuction.BaseFee;

        /// <summary>
        /// Inclusion probability per block that adaptive bidders target in a first-price auction (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0.01, 0.99)] public Quantity<Fraction> BidConfidence { get; init; } = new(0.5);

        /// <summary>
        /// Demand for blobs at the reference blob fee, divided by the blob target. With 0, the blob fee stays at one
        /// wei.
        /// </summary>
        [Bounds(0, 100)] public Quantity<Number> BlobDemand { get; init; } = new(0);

        /// <summary>Blob fee at which a blob demand of 1 fills the target (assumed, not calibrated).</summary>
        [Bounds(1e-9, 1e6)] public Quantity<Gwei> ReferenceBlobFee { get; init; } = new(1);

        /// <summary>
        /// Percentage fall in blob demand when the blob fee rises by one percent (assumed, not calibrated).
        /// </summary>
        [Bounds(0.1, 2)] public Quantity<Number> BlobElasticity { get; init; } = new(0.5);

        /// <summary>
        /// Target number of blobs per block, at which the blob fee is constant (EIP-7691; 3 in EIP-4844).
        /// </summary>
        [Sourced("EIP-7691")]
        [Bounds(1, 128)] public Quantity<Count> BlobTarget { get; init; } = new(6);

        /// <summary>Maximum number of blobs per block (EIP-7691; 6 in EIP-4844).</summary>
        [Sourced("EIP-7691")] [RiskTerm(Looser.Neither)]
        [Bounds(2, 256)] public Quantity<Count> MaxBlobs { get; init; } = new(9);

        /// <summary>Excess blob gas that multiplies the blob fee by e (EIP-7691; 3 338 477 in EIP-4844).</summary>
        [Sourced("EIP-7691")]
        [Bounds(100_000, 1e9)] public Quantity<Gas> BlobUpdateFraction { get; init; } = new(5_007_716);

        /// <summary>Share of stake that proposes and votes (unverified).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Participation { get; init; } = new(0.99);

        /// <summary>Share of stake that withholds its votes and censors users' transactions in its blocks.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> AttackerShare { get; init; } = new(0);

        /// <summary>
        /// Total reward per block for its proposer and attesters (Ethereum with 34M ETH staked: 969,822 ETH a year).
        /// </summary>
        [Sourced("Ethereum")]
        [Bounds(0, 1e6)] public Quantity<Token> BlockReward { get; init; } = new(0.369);

        /// <summary>Accidental reorgs.</summary>
        public ReorgParameters Reorgs { get; init; } = new();

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (MaxBlobs <= BlobTarget)
            {
                yield return ("maxBlobs", $"maxBlobs is {MaxBlobs.Value:0.####}; it must be above blobTarget, which is "
                    + $"{BlobTarget.Value:0.####}");
            }
        }
    }

    /// <summary>Ports that protocols on the chain read.</summary>
    public ChainPorts ChainPorts { get; } = new(Aggregation.Max, p.GasLimit);

    /// <summary>Gas limit of a block, which no transaction can exceed.</summary>
    public Lane<Gas> BlockGasLimit { get; } = Lane.Output<Gas>(p.GasLimit);

    /// <summary>Demand for block space.</summary>
    public GasMarket GasMarket { get; } = new(p.Gas);

    /// <summary>
    /// Reorgs of the chain. Forks are decided by votes, so an attacker can reorganise up to a certain depth with
    /// certainty and no deeper.
    /// </summary>
    public Reorgs Reorgs { get; } = new(p.Reorgs);

    /// <summary>
    /// Share of stake online as reported by a staking component. It multiplies the participation parameter.
    /// </summary>
    public Lane<Fraction> StakeParticipation { get; } = Lane.Input<Fraction>("stake.participation", fallback: 1);

    /// <summary>True while the chain does not finalise. The staking component then runs its inactivity leak.</summary>
    public FlagLane IsStalled { get; } = FlagLane.Push("stake.stalledChains");

    /// <summary>Demand at the current base fee, as a multiple of the demand at the reference fee.</summary>
    public Lane<Number> Willingness { get; } = Lane.State<Number>(1);

    /// <summary>Pending gas, in gas targets.</summary>
    public Lane<Number> Backlog { get; } = Lane.State<Number>();

    /// <summary>Log of the gas price in gwei.</summary>
    public Lane<Number> LogPrice { get; } = Lane.State<Number>();

    /// <summary>Log of the slow average of the gas price in gwei.</summary>
    public Lane<Number> LogSlowPrice { get; } = Lane.State<Number>();

    /// <summary>Log gas price over the last day, used if fixed bids follow the daily median.</summary>
    public DailyMedian<Number> LogDay { get; } = new(p.BidRule == BidRule.DailyMedian);

    /// <summary>Lowest included bid in a first-price auction.</summary>
    public Lane<Gwei> ClearingPrice { get; } = Lane.State<Gwei>();

    /// <summary>Log of the blob fee in wei.</summary>
    public Lane<Number> LogBlobFee { get; } = Lane.State<Number>();

    /// <summary>Time for which fixed bids have been too low to be included.</summary>
    public Lane<Second> OutbidTime { get; } = Lane.State<Second>();

    /// <summary>Time for which participation has been sufficient without interruption.</summary>
    public Lane<Second> QuorumTime { get; } = Lane.State<Second>();

    /// <summary>Fee of blob gas.</summary>
    [Bounds(0)] public Lane<Gwei> BlobFee { get; } = Lane.Output<Gwei>(1e-9);

    /// <summary>Seconds of this tick without blocks. The measure is the total over the ticks.</summary>
    [Bounds(0)] public Lane<Second> Downtime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>Base fees burned in this tick, in USD. The measure is the total over the ticks.</summary>
    [Bounds(0)] public Lane<Usd> FeesBurned { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? BlockSeconds => p.Gas.Slot;

    private double EpochSeconds => p.EpochSlots * p.Gas.Slot;

    private bool IsFirstPrice => p.Auction == BlockAuction.FirstPrice;

    /// <inheritdoc/>
    public void PublishClaims(int i) => ChainPorts.PublishClaims(i);

    protected override void Start(in Tick tick, int i)
    {
        GasMarket.BaseFee[i] = IsFirstPrice ? 0 : p.Gas.ReferenceBaseFee;
        GasMarket.Tip[i] = IsFirstPrice ? p.Gas.ReferenceBaseFee * LaneMath.Exp(_logAdaptiveMarkup) : p.Gas.TipFloor;
        ClearingPrice[i] = IsFirstPrice ? p.Gas.ReferenceBaseFee : 0;
        ChainPorts.GasPriceMax[i] = GasMarket.BaseFee[i] + GasMarket.Tip[i];
        ChainPorts.GasPrice[i] = ChainPorts.GasPriceMax[i];
        LogPrice[i] = LaneMath.Log(ChainPorts.GasPrice[i]);
        LogSlowPrice[i] = LogPrice[i];
        LogDay.Start(i, LogPrice[i]);
        LogBlobFee[i] = p.BlobDemand > 0 ? _blobs.EquilibriumLogFee(p.BlobDemand) : 0;
        BlobFee[i] = BlobMarket.Fee(LogBlobFee[i]);
        ChainPorts.Inclusion[i] = 1 - p.AttackerShare;
        ChainPorts.StaticInclusion[i] = ChainPorts.Inclusion[i];
        ChainPorts.Delay[i] = Math.Min(ChainPorts.MaxDelay, p.Gas.Slot / (p.Participation * (1 - p.AttackerShare)));
        ChainPorts.DelayMax[i] = ChainPorts.Delay[i];
        ChainPorts.BlockInterval[i] = p.Gas.Slot;
        ChainPorts.FinalityDelay[i] = (p.FinalityEpochs + 0.5) * EpochSeconds;
        Reorgs.UnfinalisedBlocks[i] = (p.FinalityEpochs + 0.5) * p.EpochSlots;
        Reorgs.CertainReorgDepth[i] = p.AttackerShare < 0.5
            ? (ProposerBoost + p.AttackerShare) / (1 - 2 * p.AttackerShare)
            : Reorgs.Unlimited;
        ChainPorts.NativePrice[i] = GasMarket.MarketPrice[i];
        QuorumTime[i] = p.FinalityEpochs * EpochSeconds;
        GasMarket.Utilisation[i] = 1;
    }

    protected override void BeginTick(in Tick tick)
    {
        _averageWeight = -LaneMath.Expm1(-LaneMath.Log(2) * tick.Seconds / p.BidHalfLife);
        LogDay.Begin(tick);
        GasMarket.Begin(tick);
    }

    protected override void Step(in Tick tick, int i)
    {
        GasMarket.DemandFluctuations.Step(tick, i);
        var online = p.Participation * StakeParticipation[i];
        var up = !ChainPorts.Halted.IsOn(i) & (online > 0);
        var proposing = Vec.Where(up, online);
        ChainPorts.UpdateStatus(i, up, tick.Seconds);
        Reorgs.Step(tick, i, ChainPorts);
        ChainPorts.NativePrice[i] = GasMarket.MarketPrice[i];
        Reorgs.BlockReward[i] = p.BlockReward * GasMarket.MarketPrice[i];
        Downtime[i] = Vec.Select(up, 0, tick.Seconds);
        ChainPorts.Blocks[i] = GasMarket.Slots * proposing;
        ChainPorts.BlockRate[i] = proposing * (1 / p.Gas.Slot);
        var price = IsFirstPrice ? ClearingPrice[i] : GasMarket.BaseFee[i];
        var gasTarget = p.GasLimit / p.Gas.Elasticity;
        var protocolDemand = GasMarket.TakeProtocolGas(tick, i, ChainPorts.ProtocolGas[i], price, gasTarget);
        FeesBurned[i] = 0;
        ChainPorts.GasPriceMax[i] = 0;
        if (GasMarket.Slots > 0)
        {
            var demand = GasMarket.DemandFluctuations.Multiple(i) * GasMarket.SurgeMultiplier(i);
            var (used, demanded) = MakeBlocks(i, up, demand + protocolDemand, proposing);
            SetInclusion(i, up, proposing, used, demanded);
            SetBlobFee(i, demand, proposing);
        }

        ChainPorts.GasPrice[i] = GasMarket.BaseFee[i] + GasMarket.Tip[i];
        ChainPorts.GasPriceMax[i] = Vec.Max(ChainPorts.GasPriceMax[i], ChainPorts.GasPrice[i]);
        LogSlowPrice[i] += _averageWeight * (LogPrice[i] - LogSlowPrice[i]);
        LogDay.Record(i, LogPrice[i]);
        ChainPorts.StaticInclusion[i] = Vec.Where(up, ChainPorts.StaticInclusion[i]);
        ChainPorts.PublishDelay(i, up, p.Gas.Slot);
        Finalise(i, up & (online * (1 - p.AttackerShare) >= MinVotes), tick.Seconds);
        ChainPorts.PublishCondition(i);
    }

    /// <summary>
    /// Clears the slots of the tick and sets the fee and tip. Returns the total gas used and demanded, in gas targets.
    /// </summary>
    private (Vec Used, Vec Demanded) MakeBlocks(int i, Mask up, Vec demand, Vec proposing)
    {
        var fee = IsFirstPrice ? ClearingPrice : GasMarket.BaseFee;
        FeeMarket.State market = default;
        market.Fee = fee[i];
        market.DemandFactor = Willingness[i];
        market.Waiting = Backlog[i];
        if (IsFirstPrice)
        {
            _firstPrice.Clear(ref market, GasMarket.Slots, demand, proposing);
            fee[i] = market.Fee;
            GasMarket.Tip[i] = Vec.Select(up, market.Fee * LaneMath.Exp(_logAdaptiveMarkup), GasMarket.Tip[i]);
            ChainPorts.GasPriceMax[i] = Vec.Where(up, market.PeakFee * LaneMath.Exp(_logAdaptiveMarkup));
        }
        else
        {
            _market.Clear(ref market, GasMarket.Slots, demand, proposing);
            fee[i] = market.Fee;
            GasMarket.SetTip(i, up, market.Used, market.Demanded);
            FeesBurned[i] = market.Paid * GasMarket.MarketPrice[i] * (p.GasLimit / p.Gas.Elasticity / GweiPerToken);
        }

        Willingness[i] = market.DemandFactor;
        Backlog[i] = market.Waiting;
        var blocks = ChainPorts.Blocks[i];
        GasMarket.Utilisation[i] = Vec.Where(blocks > 0, Vec.Min(market.Used / blocks, p.Gas.Elasticity));
        return (market.Used, market.Demanded);
    }

    private void Finalise(int i, Mask hasQuorum, Vec seconds)
    {
        Vec needed = p.FinalityEpochs * EpochSeconds;
        var quorumTime = Vec.Where(hasQuorum, Vec.Min(QuorumTime[i] + seconds, needed));
        var stallTime = Vec.Select(quorumTime >= needed, 0, ChainPorts.StallTime[i] + seconds);
        QuorumTime[i] = quorumTime;
        ChainPorts.StallTime[i] = stallTime;
        IsStalled[i] = stallTime > 0;
        ChainPorts.FinalityDelay[i] = needed + 0.5 * EpochSeconds + stallTime;
        Reorgs.UnfinalisedBlocks[i] = ChainPorts.FinalityDelay[i] * (1 / p.Gas.Slot);
    }

    private void SetInclusion(int i, Mask up, Vec proposing, Vec used, Vec demanded)
    {
        LogPrice[i] = LaneMath.Log(GasMarket.BaseFee[i] + GasMarket.Tip[i]);
        var logReference = p.BidRule == BidRule.DailyMedian ? LogDay.MedianOfDay[i] : LogSlowPrice[i];
        var logOffered = logReference + _logBidMultiple;
        var adaptiveInclusion = IsFirstPrice ? p.BidConfidence : Vec.Select(demanded > used, used / demanded, 1);
        var fixedInclusion = IsFirstPrice
            ? Bids.InclusionProbability(logOffered - LaneMath.Log(ClearingPrice[i]), p.Gas.BidDeviation)
            : (logOffered >= LogPrice[i]).ToIndicator();
        var honest = 1 - p.AttackerShare;
        var inclusion = honest * (p.AdaptiveBidders * adaptiveInclusion + (1 - p.AdaptiveBidders) * fixedInclusion);
        ChainPorts.Inclusion[i] = Vec.Where(up, inclusion);
        ChainPorts.StaticInclusion[i] = Vec.Where(up, honest * fixedInclusion);
        var delay = Vec.Min(p.Gas.Slot / (inclusion * proposing), ChainPorts.MaxDelay);
        var isOutbid = fixedInclusion <= 0;
        OutbidTime[i] = Vec.Where(isOutbid, OutbidTime[i] + GasMarket.Slots * p.Gas.Slot);
        if (isOutbid.Any)
        {
            var adaptiveDelay = p.Gas.Slot / (honest * adaptiveInclusion * proposing);
            delay = Vec.Select(isOutbid, Vec.Min(delay, adaptiveDelay + OutbidTime[i]), delay);
        }

        ChainPorts.Delay[i] = delay;
    }

    private void SetBlobFee(int i, Vec demand, Vec proposing)
    {
        if (p.BlobDemand == 0)
        {
            return;
        }

        LogBlobFee[i] = _blobs.Next(LogBlobFee[i], GasMarket.Slots, p.BlobDemand * demand, proposing);
        BlobFee[i] = BlobMarket.Fee(LogBlobFee[i]);
    }
}
