using ScenarioGrid.Models.Chains.Parts;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Blocks;

namespace ScenarioGrid.Models.Chains;

/// <summary>Proof-of-work base chain whose hash power follows the block reward.</summary>
/// <remarks>
/// <para>
/// The equations apply per path and tick of h seconds, and a prime marks the next value. H is the honest hash power and
/// D the difficulty, both 1 at the start. R is rentableHash. X is the log of demand, an Ornstein-Uhlenbeck process with
/// median 0. Users who bid less than the fee leave.
/// </para>
/// <code>
/// fee      = referenceFee * (exp(X) * demandMultiple / (H / D))^(1 / demandElasticity)
/// reward   = token price * (subsidy + fees of a full block)
/// H'       = H + ((reward / initial reward)^hashElasticity - H) * (1 - exp(-h / hashResponse))
/// interval = blockTime * D / H
/// blocks   = h / interval
/// D'       = D * target time / time taken                  after every 2016 blocks, by a factor of 4 at most
/// q        = R / (R + H / (1 + networkDelay / interval))   the attacker's effective share of blocks
/// finality = interval * z
/// </code>
/// <para>
/// Here z is the smallest number of confirmations at which the probability of a reorg by the attacker is below
/// maxReorgProbability. If 1,000 are not enough, z is 10^6.
/// </para>
/// <para>A byte of a block counts as a unit of gas, and one satoshi a byte is 10 gwei.</para>
/// <para>
/// Blocks are counted in expectation. R is assumed to stay constant when honest miners switch off, so a falling price
/// slows the chain and strengthens the attacker.
/// </para>
/// <para>
/// Sources: Bitcoin Core (2016 blocks, factor 4). For the reorg probability and the network delay, see
/// <see cref="BlockRace"/>. The response of hash power is derived for this model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   btc: {kind: merton-jump-market, spot: 60k USD}
///   bitcoin: {kind: proof-of-work-chain, market: btc, blockTime: 10m,
///     subsidy: 3.125 tokens}
/// </code></example>
[Component("proof-of-work-chain", Family.Chains)]
[Protocol("Bitcoin", Scope = "Generic model of mining, fees and reorganisations.")]
[Slot(
    "market",
    "Market of the token in which miners are paid. Its price sets the dollar cost of fees and, through the reward, "
    + "the hash power. Its turbulence does not raise the demand for blocks. Without it, the token is worth "
    + "nativePrice.",
    IsMarket = true)]
[HasOneNativePrice]
[MainParameters(
    "blockTime", "subsidy", "rentableHash", "maxReorgProbability", "blockSize", "referenceFee", "networkDelay",
    "hashElasticity", "accidentRate", "accidentDepth")]
[MainMeasures("finalityDelay", "hashPower", "delay", "gasPriceMax")]
public sealed class ProofOfWorkChain(ProofOfWorkChain.Parameters p) : Component, IDepthProvider
{
    private const int DemandDraw = 0;
    private const int AdjustmentBlocks = 2016;
    private const int MaxConfirmations = 1000;
    private const int NeverFinalBlocks = 1_000_000;

    private const double GweiPerToken = 1e9;
    private const double MaxAdjustment = 4;

    /// <summary>
    /// Cache of the largest attacker share at which 0, 1, 2, ... confirmations keep the probability of a reorg below
    /// maxReorgProbability. Entries are computed on first use.
    /// </summary>
    private readonly double[] _safeShares = new double[MaxConfirmations + 1];

    /// <summary>Ratio of a bid to the clearing fee.</summary>
    private readonly double _bidMarkup = LaneMath.Exp(p.BidDeviation * Gaussian.Inverse(p.BidConfidence));

    private double _hashResponseWeight;

    public sealed record Parameters
    {
        /// <summary>Target time between blocks.</summary>
        [Sourced("Bitcoin")] [DelaysNoLosses]
        [Bounds(1, 3600)] public Quantity<Second> BlockTime { get; init; } = new(600);

        /// <summary>Newly issued tokens per block (Bitcoin since April 2024).</summary>
        [Sourced("Bitcoin")]
        [Bounds(0, 1e6)] public Quantity<Token> Subsidy { get; init; } = new(3.125);

        /// <summary>
        /// Constant price of the native token, for a chain without <c>market</c>. It sets the value of fees and block
        /// rewards, and so the cost of a double spend (assumed).
        /// </summary>
        [DisplayName("price of the native token")]
        [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> NativePrice { get; init; } = new(60_000);

        /// <summary>Maximum block size in virtual bytes.</summary>
        [Sourced("Bitcoin")]
        [Bounds(1e4, 1e9)] public Quantity<Gas> BlockSize { get; init; } = new(1e6);

        /// <summary>
        /// Fee at which normal demand exactly fills the blocks. The default is 5 satoshi a byte (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(1e-6, 1e6)] public Quantity<Gwei> ReferenceFee { get; init; } = new(50);

        /// <summary>Fall of demand in percent when the fee rises by one percent (as on Ethereum).</summary>
        [Bounds(0.1, 2)] public Quantity<Number> DemandElasticity { get; init; } = new(0.5);

        /// <summary>Long-run standard deviation of log-demand (as on Ethereum).</summary>
        [Bounds(0, 3)] public Quantity<Number> DemandDeviation { get; init; } = new(0.46);

        /// <summary>Half-life of a deviation of log demand from its normal level (as on Ethereum).</summary>
        [DelaysNoLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> DemandHalfLife { get; init; } = new(978_000);

        /// <summary>
        /// Block-to-block standard deviation of the log of the lowest included bid (assumed, not calibrated).
        /// </summary>
        [Bounds(0.01, 5)] public Quantity<Number> BidDeviation { get; init; } = new(0.3);

        /// <summary>Inclusion probability per block that bidders target (assumed, not calibrated).</summary>
        [Bounds(0.01, 0.99)] public Quantity<Fraction> BidConfidence { get; init; } = new(0.9);

        /// <summary>
        /// Hash power that an attacker could rent or redirect, relative to the initial honest hash power. A large
        /// Bitcoin pool has 0.4, and on small chains more than 1 can be rented (assumed, not calibrated).
        /// </summary>
        [DisplayName("rentable hash power")]
        [Bounds(0, 100), Uncertain("a stronger attacker", AdverseDirection.Higher)]
        public Quantity<Number> RentableHash { get; init; } = new(0.1);

        /// <summary>Time in which a block reaches the other miners (unverified).</summary>
        [DelaysNoLosses]
        [Bounds(0, 600)] public Quantity<Second> NetworkDelay { get; init; } = new(10);

        /// <summary>
        /// Percentage fall in hash power when the block reward falls by one percent (assumed; both fell by about 40 %
        /// for Bitcoin in November 2018).
        /// </summary>
        [DisplayName("price elasticity of hash power")]
        [Bounds(0, 3)] public Quantity<Number> HashElasticity { get; init; } = new(0.8);

        /// <summary>
        /// Mean time for miners to respond to a change in the block reward (assumed, not calibrated).
        /// </summary>
        [DelaysLosses]
        [Bounds(60, 31_536_000)] public Quantity<Second> HashResponse { get; init; } = new(1_209_600);

        /// <summary>Reorg probability below which a block counts as final (Nakamoto's example).</summary>
        [Sourced("Nakamoto, 2008")] [RiskTerm(Looser.Neither)]
        [Bounds(1e-9, 0.5)] public Quantity<Fraction> MaxReorgProbability { get; init; } = new(0.001);

        /// <summary>Accidental reorgs.</summary>
        public ReorgParameters Reorgs { get; init; } = new() { AccidentDepth = new(24) };
    }

    /// <summary>Ports that protocols on the chain read.</summary>
    public ChainPorts ChainPorts { get; } = new(Aggregation.Max, p.BlockSize);

    /// <summary>Gas limit of a block, which no transaction can exceed.</summary>
    public Lane<Gas> BlockGasLimit { get; } = Lane.Output<Gas>(p.BlockSize);

    /// <summary>Reorgs of the chain.</summary>
    public Reorgs Reorgs { get; } = new(p.Reorgs);

    /// <summary>Price of the chain's native token. Without a market, it is nativePrice.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", fallback: p.NativePrice);

    /// <summary>Multiplier on the demand for block space.</summary>
    public Lane<Number> DemandMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Random fluctuations of demand, excluding shocks.</summary>
    public DemandFluctuations DemandFluctuations { get; } = new(p.DemandHalfLife, p.DemandDeviation, DemandDraw);

    /// <summary>Initial block reward.</summary>
    public Lane<Usd> RewardAtStart { get; } = Lane.State<Usd>();

    /// <summary>Difficulty relative to its initial value.</summary>
    public Lane<Number> Difficulty { get; } = Lane.State<Number>(1);

    /// <summary>Blocks since the last difficulty adjustment.</summary>
    public Lane<Block> PeriodBlocks { get; } = Lane.State<Block>();

    /// <summary>Time since the last difficulty adjustment.</summary>
    public Lane<Second> PeriodTime { get; } = Lane.State<Second>();

    /// <summary>Honest hash power relative to its initial value.</summary>
    [Bounds(0)] public Lane<Number> HashPower { get; } = Lane.Output<Number>(1, Aggregation.Min);

    /// <inheritdoc/>
    public override double? BlockSeconds => p.BlockTime;

    /// <inheritdoc/>
    public void PublishClaims(int i) => ChainPorts.PublishClaims(i);

    protected override void Start(in Tick tick, int i)
    {
        ChainPorts.NativePrice[i] = MarketPrice[i];
        ClearFeeMarket(i, blockRate: 1, protocolGas: 0);
        RewardAtStart[i] = Vec.Max(Reorgs.BlockReward[i], 1e-9);
        PublishDelays(i, blockRate: 1);
        ChainPorts.PublishDelay(i, true, p.BlockTime);
    }

    protected override void BeginTick(in Tick tick)
    {
        DemandFluctuations.Begin(tick);
        _hashResponseWeight = -LaneMath.Expm1(-tick.Seconds / p.HashResponse);
    }

    protected override void Step(in Tick tick, int i)
    {
        var up = !ChainPorts.Halted.IsOn(i);
        ChainPorts.UpdateStatus(i, up, tick.Seconds);
        Reorgs.Step(tick, i, ChainPorts);
        ChainPorts.NativePrice[i] = MarketPrice[i];
        DemandFluctuations.Step(tick, i);

        var targetHashPower = LaneMath.Pow(Reorgs.BlockReward[i] / RewardAtStart[i], p.HashElasticity);
        HashPower[i] += (targetHashPower - HashPower[i]) * _hashResponseWeight;
        var blockRate = HashPower[i] / Difficulty[i];
        ChainPorts.Blocks[i] = Vec.Where(up, blockRate * (tick.Seconds / p.BlockTime));
        ChainPorts.BlockRate[i] = Vec.Where(up, blockRate * (1 / p.BlockTime));
        ClearFeeMarket(i, blockRate, ChainPorts.ProtocolGas[i] * (p.BlockTime / (p.BlockSize * tick.PreviousSeconds)));
        PublishDelays(i, blockRate);
        ChainPorts.PublishDelay(i, up, ChainPorts.BlockInterval[i]);
        AdjustDifficulty(i, tick.Seconds);
        ChainPorts.PublishCondition(i);
    }

    /// <summary>
    /// Clears the fee market. <paramref name="blockRate"/> is the block rate relative to its target, and
    /// <paramref name="protocolGas"/> is the gas of the scenario's protocols as a share of the block space at the
    /// target rate.
    /// </summary>
    private void ClearFeeMarket(int i, Vec blockRate, Vec protocolGas)
    {
        // Protocol gas was demanded at the previous tick's fee.
        var relativeFee = Vec.Max(ChainPorts.GasPrice[i] * (1 / (_bidMarkup * p.ReferenceFee)), 1e-6);
        var protocolDemand = protocolGas * LaneMath.Pow(relativeFee, p.DemandElasticity);
        var otherDemand = DemandFluctuations.Multiple(i) * Vec.Max(DemandMultiple[i], 1e-6);
        var clearing = LaneMath.Pow((otherDemand + protocolDemand) / blockRate, 1 / p.DemandElasticity);
        ChainPorts.GasPrice[i] = clearing * (_bidMarkup * p.ReferenceFee);
        ChainPorts.GasPriceMax[i] = ChainPorts.GasPrice[i];
        ChainPorts.Inclusion[i] = p.BidConfidence;
        ChainPorts.StaticInclusion[i] = Bids.InclusionProbability(
            LaneMath.Log(_bidMarkup) - LaneMath.Log(clearing), p.BidDeviation);
        var fees = clearing * (p.ReferenceFee * p.BlockSize / GweiPerToken);
        Reorgs.BlockReward[i] = ChainPorts.NativePrice[i] * (p.Subsidy + fees);
    }

    /// <summary>Publishes the block interval, the inclusion delay and the finality delay.</summary>
    private void PublishDelays(int i, Vec blockRate)
    {
        var interval = p.BlockTime / blockRate;
        ChainPorts.BlockInterval[i] = interval;
        ChainPorts.Delay[i] = Vec.Min(interval * (1 / p.BidConfidence), ChainPorts.MaxDelay);
        var share = p.RentableHash / (p.RentableHash + HashPower[i]);
        var attackerShare = BlockRace.EffectiveShare(share, p.NetworkDelay / interval);
        Reorgs.AttackerBlockShare[i] = attackerShare;
        var isFinal = attackerShare <= SafeShare(MaxConfirmations);
        Vec blocks = 1;
        for (var confirmations = 1; (isFinal & (attackerShare > SafeShare(confirmations))).Any; confirmations++)
        {
            blocks += (attackerShare > SafeShare(confirmations)).ToIndicator();
        }

        ChainPorts.FinalityDelay[i] = Vec.Select(isFinal, blocks, NeverFinalBlocks) * interval;
    }

    private double SafeShare(int blocks)
    {
        if (_safeShares[blocks] > 0)
        {
            return _safeShares[blocks];
        }

        _safeShares[blocks] = BlockRace.MaxToleratedShare(blocks, p.MaxReorgProbability);
        return _safeShares[blocks];
    }

    private void AdjustDifficulty(int i, double seconds)
    {
        PeriodBlocks[i] += ChainPorts.Blocks[i];
        PeriodTime[i] += seconds;
        var periodEnds = PeriodBlocks[i] >= AdjustmentBlocks;
        if (periodEnds.Any)
        {
            var timeRatio = PeriodBlocks[i] * p.BlockTime / PeriodTime[i];
            var change = Vec.Clamp(timeRatio, 1 / MaxAdjustment, MaxAdjustment);
            Difficulty[i] = Vec.Select(periodEnds, Difficulty[i] * change, Difficulty[i]);
            PeriodBlocks[i] = Vec.Where(!periodEnds, PeriodBlocks[i]);
            PeriodTime[i] = Vec.Where(!periodEnds, PeriodTime[i]);
        }
    }
}
