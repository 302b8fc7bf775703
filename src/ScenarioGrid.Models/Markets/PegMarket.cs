using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Markets.Parts;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Markets;

/// <summary>The type of backing of a pegged token.</summary>
public enum PegBackingType
{
    /// <summary>A reserve that redeems tokens at par until it is empty.</summary>
    Reserve,

    /// <summary>A seigniorage (sister) token, such as LUNA, that is minted and sold for every redemption.</summary>
    SeigniorageToken,
}

/// <summary>
/// Price of a pegged token, such as a stablecoin or a staked or bridged token, including a run by its holders.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply to each path over a tick of D years. H is the amount that holders keep and R is the redemption
/// queue, both in tokens. y is ln(price / par), and the discount is 1 - price / par in the previous tick. v is the
/// volatility multiplier of shocks, Z is a standard normal draw, and J is the sum of the tick's jumps. Systemic jumps
/// and price impact are added as in every market.
/// </para>
/// <code>
/// exiting  = H * (1 - exp(-runSpeed * max(discount - runThreshold, 0) * D))
/// sold     = sellShare * exiting
/// redeemed = min(R + exiting - sold, redemptionCapacity * initial supply * D, amount that the backing can pay)
/// H       -= exiting - sold
/// R       += exiting - sold - redeemed
/// run      = R / (H + R)
/// x        = bridgedShare * (1 - known backing of the bridge)
/// backing  = min(1, support / (H + R)) * (1 - (1 - d) * x) / (1 + d * x)
/// k        = pegReversion * (1 - run)
/// y       += (ln(backing) - y) * (1 - exp(-k * D)) + J - runImpact * sold / (H + R)
/// y       += v * pegVolatility * sqrt((1 - exp(-2 * k * D)) / (2 * k)) * Z
/// price    = par * exp(y + logShift)
/// </code>
/// <para>
/// R starts at initialQueueShare of the supply. Sold tokens go to the venue and stay outstanding. The support is the
/// accessible reserve or the market capitalisation of the seigniorage token, in tokens at par.
/// The bridged share of the redemptions is sent to the bridge, and stays in R until the bridge has paid it.
/// </para>
/// <para>
/// A theft from the bridge removes locked assets, and d is 0. If a <c>stolen-funds-sale</c> trades this token, the
/// attacker has received unbacked tokens instead, and d is its share of the thefts. The assets then back more tokens.
/// A shortfall with which the bridge starts always counts as removed assets.
/// An attacker that nothing has stopped also redeems those assets, so d falls to 0 over the last tenth of the backing.
/// A fall to a bridge's known backing needs no arbitrage, and has a half-life of at most one hour (assumed).
/// In the last two ticks, all thefts are known and fully priced, so that a scenario cannot end with a hidden loss.
/// </para>
/// <para>
/// Redemptions are paid at par, regardless of the backing, until the backing is exhausted. This gives holders the
/// incentive to run. A run also weakens arbitrage, because traders who buy below par cannot redeem. The run becomes
/// self-reinforcing when selling pressure exceeds arbitrage, that is, when runSpeed * sellShare * runImpact exceeds k.
/// </para>
/// <para>
/// A seigniorage token follows geometric Brownian motion, and each redemption mints and sells some of it. The sale
/// changes its log price by z, which solves z = -seigniorageTokenImpact * redeemed / support * exp(-z). So every
/// redemption makes the next one more expensive. The market cannot absorb more than support / (e *
/// seigniorageTokenImpact) at once at any price, where e is Euler's number. Minting stops when the backing falls below
/// one millionth.
/// </para>
/// <para>
/// The underlying is another market, whose price is read in the same tick. If it is itself a pegged token, its price is
/// one tick old, so peg all tokens to the original asset. To peg the token to one unit of the underlying, set par to
/// the underlying's initial price.
/// </para>
/// <para>Source: mean reversion: L. S. Ornstein and G. E. Uhlenbeck (1930); run: D. W. Diamond and P. H. Dybvig, "Bank
/// runs, deposit insurance, and liquidity", Journal of Political Economy 91 (1983), in flow form. The feedback loop of
/// minting was derived for this project. The defaults describe USDC in March 2023.</para>
/// </remarks>
/// <example><code>
/// instances:
///   usdc: {kind: peg-market, backingType: reserve, supply: 40B tokens,
///     reserveRatio: 100 %}
/// </code></example>
[Component("peg-market", Family.Markets)]
[SameInstance("market", "venue/market")]
[Protocol(
    "Lido", "stETH", "USDC", "USDT", "Terra",
    Scope = "Generic model of the token's price and of a run, not of its contracts.")]
[StartsNearPar]
[LoansFitSupply]
[Slot("bridge", "Bridge, rollup or custodian that backs the token. Its thefts lower the price. Redemptions wait in its "
    + "queue, whether a pause, a halt, an outage, a limit, a challenge window or a theft holds them up.")]
[Slot(
    "underlying",
    "Market of the asset to which the token is pegged. Par follows its price, including a depeg, which starts no "
    + "run on this token. Its redemption queue does not pass. Without it, the asset is the dollar.",
    IsMarket = true)]
[Slot(
    "venue",
    "Venue or router at which exiting holders sell. It must trade this token. The sales use depth that "
    + "liquidations then lack. They move the market through runImpact, and again if the market feeds back its "
    + "venues' flow. Sales that a closed venue rejects are not repeated.")]
[DefiningMechanism(
    "the reserve and the arbitrage that hold the peg",
    "reserveRatio", "redemptionCapacity", "pegReversion")]
[MainParameters(
    "backingType", "supply", "reserveRatio", "spot", "par", "pegVolatility", "pegReversion", "redemptionCapacity",
    "runThreshold", "runSpeed")]
[MainMeasures("pegRatio", "depegTime", "drawdown", "redeemed")]
public sealed class PegMarket(PegMarket.Parameters p) : Market(new(p.Market))
{
    public sealed record Parameters
    {
        /// <summary>Parameters that are common to all markets.</summary>
        public MarketParameters Market { get; init; } = new() { Spot = new(1), AssetClass = AssetClass.Pegged };

        /// <summary>
        /// Initial par value. If there is an underlying market, par moves in proportion to its price.
        /// </summary>
        [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> Par { get; init; } = new(1);

        /// <summary>
        /// Speed at which arbitrage restores the peg when there is no run. The default gives a half-life of 30 hours.
        /// Use 8 /yr for a token that cannot be redeemed, as measured for stETH in 2022.
        /// </summary>
        [Plausible(8, 200)]
        [Bounds(0, 1e6)] public Quantity<PerYear> PegReversion { get; init; } = new(200);

        /// <summary>Annualised volatility of the ratio of price to par.</summary>
        [Bounds(0, 10)] public Quantity<Volatility> PegVolatility { get; init; } = new(0.02);

        /// <summary>Expected number of asset-specific jumps per year.</summary>
        [DisplayName("jump frequency")]
        [Bounds(0, 10_000)] public Quantity<PerYear> JumpIntensity { get; init; } = new(0);

        /// <summary>Mean log size of an asset-specific jump.</summary>
        [DisplayName("mean jump size")]
        [Bounds(-5, 2)] public Quantity<Number> JumpMean { get; init; } = new(-0.02);

        /// <summary>Standard deviation of the log size of an asset-specific jump.</summary>
        [DisplayName("spread of jump sizes")]
        [Bounds(0, 1)] public Quantity<Number> JumpVolatility { get; init; } = new(0.01);

        /// <summary>Tokens outstanding at the start. Default: USDC in March 2023.</summary>
        [Sourced("USDC, March 2023", IsEstimate = true)]
        [Bounds(1, 1e15)] public Quantity<Token> Supply { get; init; } = new(40e9);

        /// <summary>Initial reserve divided by the value of the supply at par.</summary>
        [Bounds(0, 2)] public Quantity<Fraction> ReserveRatio { get; init; } = new(1);

        /// <summary>Share of the supply that is already waiting for redemption at the start (assumed).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> InitialQueueShare { get; init; } = new(0);

        /// <summary>
        /// Rate at which holders exit, per year and per unit of discount beyond the run threshold. At the default of 12
        /// per day, an excess discount of 5 % makes 2.5 % of holders exit in an hour.
        /// </summary>
        [DelaysLosses(Multiple = 20, FollowsAttack = true)]
        [Bounds(0, 1e6)] public Quantity<PerYear> RunSpeed { get; init; } = new(4380);

        /// <summary>Discount to par that holders tolerate without running (assumed, not calibrated).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> RunThreshold { get; init; } = new(0.01);

        /// <summary>
        /// Share of exiting holders who sell on the market instead of redeeming (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> SellShare { get; init; } = new(0.5);

        /// <summary>
        /// Fall in the log price if the whole supply is sold. Use 0 if a venue executes the sales and feeds its flow
        /// back to this market. The default is assumed, not calibrated. With the other defaults, a value above 0.09
        /// makes a run self-reinforcing.
        /// </summary>
        [Bounds(0, 100)] public Quantity<Number> RunImpact { get; init; } = new(0.05);

        /// <summary>
        /// Share of the initial supply that the issuer can redeem per year. The default corresponds to 2.34 billion of
        /// 40 billion USDC in one day.
        /// </summary>
        [Sourced("USDC, March 2023", IsEstimate = true)]
        [Bounds(0, 1e6)] public Quantity<PerYear> RedemptionCapacity { get; init; } = new(21.4);

        /// <summary>
        /// Share of the supply that is a claim on the bridge. It is 1 for a wrapped token, and less for a token that is
        /// issued on several chains.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> BridgedShare { get; init; } = new(1);

        /// <summary>Type of backing of the token.</summary>
        public PegBackingType BackingType { get; init; } = PegBackingType.Reserve;

        /// <summary>Initial price of the seigniorage token. The default is LUNA on 7 May 2022 (unverified).</summary>
        [Bounds(1e-9, 1e9)] public Quantity<UsdPerToken> SeigniorageTokenInitialPrice { get; init; } = new(77);

        /// <summary>Initial supply of the seigniorage token. The default is LUNA on 7 May 2022 (unverified).</summary>
        [Bounds(1, 1e15)] public Quantity<Token> SeigniorageTokenInitialSupply { get; init; } = new(345e6);

        /// <summary>
        /// Annualised volatility of the seigniorage token, excluding redemptions (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 10)] public Quantity<Volatility> SeigniorageTokenVolatility { get; init; } = new(1.2);

        /// <summary>
        /// Fall in the log price of the seigniorage token per share of its supply that is minted and sold. The default
        /// is assumed, not calibrated: an impact of 0.3 per daily volume, with a daily volume of 7 % of the supply.
        /// </summary>
        [Bounds(1, 100)] public Quantity<Number> SeigniorageTokenImpact { get; init; } = new(4.3);
    }

    private const int JumpDraw = 0;
    private const int SeigniorageDraw = 1;

    /// <summary>Backing below which no more seigniorage tokens are minted.</summary>
    private const double MinMintingBacking = 1e-6;

    /// <summary>Lower bound on prices and backing, which keeps a run from making them 0 or infinite.</summary>
    private const double MinValue = 1e-30;

    /// <summary>Upper bound on the effect of shocks on the log of the fair price, which keeps it finite.</summary>
    private const double MaxLogShift = 100;

    /// <summary>Share of the initial supply below which all tokens count as redeemed.</summary>
    private const double MinSupplyShare = 1e-9;

    /// <summary>Known backing of a bridge above which a shortfall is no news.</summary>
    private const double SoundBacking = 0.999;

    /// <summary>Longest half-life with which the price falls to a bridge's known backing (assumed).</summary>
    private const double RepricingHalfLife = 3600;

    private readonly NormalJumps _jumps = new(p.JumpMean, p.JumpVolatility);
    private readonly double _logStart = LaneMath.Log(p.Market.Spot / p.Par);

    private double _years;
    private double _sqrtYears;
    private double _repricedShare;

    /// <summary>Price of the asset to which the token is pegged, or one dollar without an underlying market.</summary>
    public Lane<UsdPerToken> UnderlyingPrice { get; } = Lane.Input<UsdPerToken>("underlying.price", fallback: 1);

    /// <summary>Jump of the underlying's log price in this tick.</summary>
    public Lane<Number> UnderlyingJump { get; } = Lane.Input<Number>("underlying.logJump?", fallback: 0);

    /// <summary>Annualised variance of the underlying's price, excluding jumps.</summary>
    public Lane<PerYear> UnderlyingVariance { get; } =
        Lane.Input<PerYear>("underlying.diffusionVariance?", fallback: 0);

    /// <summary>Risk of the underlying asset, which is part of the token's own.</summary>
    public UnderlyingRisk UnderlyingRisk { get; } = new();

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Redemptions that cross the bridge.</summary>
    public BridgedRedemptions BridgedRedemptions { get; } = new(p.BridgedShare * p.Supply * p.Par);

    /// <summary>Backing of the bridge, including thefts that have not been detected.</summary>
    public Lane<Fraction> TrueBridgeBacking { get; } = Lane.Input<Fraction>("bridge.heldShare", fallback: 1);

    /// <summary>Support per token, at most 1. It keeps its last value once all tokens are redeemed.</summary>
    public Lane<Fraction> SupportRatio { get; } = Lane.State<Fraction>(1);

    /// <summary>Share of par that the bridge's true shortfall leaves to a token, without any other shock.</summary>
    [Bounds(0, 1)] public Lane<Fraction> DilutedBacking { get; } = Lane.Output<Fraction>(1);

    /// <summary>Backing with which the bridge started.</summary>
    public Lane<Fraction> InitialBridgeBacking { get; } = Lane.Input<Fraction>("bridge.initialBacking", fallback: 1);

    /// <summary>Share of the bridge's shortfall since the start that circulates as unbacked tokens.</summary>
    public Lane<Fraction> DilutingShare { get; } = Lane.Inbox<Fraction>();

    /// <summary>Par value of a token.</summary>
    [Bounds(0)] public Lane<UsdPerToken> ParPrice { get; } = Lane.Output<UsdPerToken>(p.Par);

    /// <summary>Price to which the token reverts once all thefts are known, including price shocks.</summary>
    [Bounds(0)] public Lane<UsdPerToken> FairPrice { get; } = Lane.Output<UsdPerToken>(p.Par);

    /// <summary>Share of the initial reserve that is lost or inaccessible.</summary>
    public Lane<Fraction> ReserveLoss { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Tokens that exiting holders sell in this tick.</summary>
    [Bounds(0)] public Lane<Token> Sell { get; } = Lane.Push<Token>("venue.sell", Aggregation.Total);

    /// <summary>Part of the sales that is spread over the tick, which is all of them.</summary>
    public Lane<Token> SellSteady { get; } = Lane.Push<Token>("venue.sellSteady");

    /// <summary>Tokens whose holders have not requested redemption.</summary>
    [Balance("base")] public Lane<Token> Holders { get; } = Lane.State<Token>();

    /// <summary>Tokens waiting for redemption.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Balance("base")] [Bounds(0)] public Lane<Token> Queue { get; } = Lane.Output<Token>(0, Aggregation.Max);

    /// <summary>Tokens redeemed in the tick.</summary>
    [Outflow("base")] [Bounds(0)] public Lane<Token> Redeemed { get; } = Lane.Output<Token>(0, Aggregation.Total);

    /// <summary>Tokens outstanding, those in the queue included.</summary>
    [Bounds(0)] public Lane<Token> Supply { get; } = Lane.Output<Token>(0, Aggregation.Final);

    /// <summary>Reserve in tokens at par.</summary>
    public Lane<Token> Reserve { get; } = Lane.State<Token>(p.Supply * p.ReserveRatio);

    /// <summary>Price of the underlying at the start.</summary>
    public Lane<UsdPerToken> InitialUnderlyingPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Log of the ratio of par to its initial value, in the previous tick.</summary>
    public Lane<Number> LogPar { get; } = Lane.State<Number>();

    /// <summary>Price divided by par. Its minimum measures the depth of a depeg.</summary>
    [Bounds(0)] public Lane<Number> PegRatio { get; } = Lane.Output<Number>(1, Aggregation.Min);

    /// <summary>Share of the outstanding tokens that is waiting for redemption.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Run { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Backing per outstanding token, as a share of par; at most 1.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Backing { get; } = Lane.Output<Fraction>(1, Aggregation.Min);

    /// <summary>Time during which the discount to par exceeds the run threshold.</summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Second> DepegTime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>Price of the seigniorage token. With reserve backing, it stays at its initial value.</summary>
    [Bounds(0)]
    public Lane<UsdPerToken> SeigniorageTokenPrice { get; } = Lane.Output<UsdPerToken>(0, Aggregation.Final);

    /// <summary>Outstanding supply of the seigniorage token.</summary>
    [Balance("seigniorage-token")] [Bounds(0)]
    public Lane<Token> SeigniorageTokenSupply { get; } = Lane.Output<Token>(0, Aggregation.Final);

    /// <summary>Seigniorage tokens minted in this tick.</summary>
    [Inflow("seigniorage-token")] public Lane<Token> Minted { get; } = Lane.State<Token>();

    private Lane<Fraction> BridgeBacking => BridgedRedemptions.BridgeTransfers.BridgeBacking;

    private ProcessRisk Risk => new(p.PegVolatility * p.PegVolatility + p.JumpIntensity * _jumps.Variance);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (p.RunSpeed > 0)
        {
            // In this time, 5 % of the holders exit at an excess discount of 10 %.
            var seconds = Math.Max(0.5 * Tick.SecondsPerYear / p.RunSpeed, blockSeconds);
            yield return new TickLimit(seconds, "holders react to the discount of the previous tick")
            {
                AppliesOnlyUnderStress = true,
            };
        }
    }

    protected override void Start(in Tick tick, int i)
    {
        MarketPrice.Start(i, Risk);
        UnderlyingRisk.AddTo(MarketPrice, i);
        Supply[i] = p.Supply;
        Queue[i] = p.Supply * p.InitialQueueShare;
        Holders[i] = Supply[i] - Queue[i];
        Run[i] = p.InitialQueueShare;
        SeigniorageTokenPrice[i] = p.SeigniorageTokenInitialPrice;
        SeigniorageTokenSupply[i] = p.SeigniorageTokenInitialSupply;
        InitialUnderlyingPrice[i] = UnderlyingPrice[i];
        PegRatio[i] = p.Market.Spot / p.Par;
        UpdateSupportRatio(i, p.Par.Value);
        Backing[i] = SupportRatio[i] * ComputeDilutedBacking(i, BridgeBacking[i]);
    }

    protected override void BeginTick(in Tick tick)
    {
        MarketPrice.Begin(tick, Risk);
        _years = tick.Years;

        // Thefts are priced in the closing ticks. A token that is pegged to this one needs the second.
        _repricedShare = tick.IsClosing ? 1 : 1 - Decay.Remaining(tick.Seconds, RepricingHalfLife);
        _sqrtYears = Math.Sqrt(tick.Years);
    }

    protected override void Step(in Tick tick, int i)
    {
        var par = p.Par * UnderlyingPrice[i] / InitialUnderlyingPrice[i];
        var pressure = ProcessExits(tick, i, par);
        var trueBacking = Vec.Min(BridgeBacking[i], TrueBridgeBacking[i]);
        var knownBacking = tick.IsClosing ? trueBacking : BridgeBacking[i];
        UpdateSupportRatio(i, par);
        Backing[i] = SupportRatio[i] * ComputeDilutedBacking(i, knownBacking);

        var reversion = p.PegReversion * _years * (1 - Run[i]);
        var reverted = -LaneMath.Expm1(-reversion);

        // For a tiny reversion a, the quotient (1 - exp(-2a)) / (2a) loses precision, so use the approximation 1 - a.
        var varianceShare = Vec.Select(reversion < 1e-8, 1 - reversion, reverted * (2 - reverted) / (2 * reversion));
        var (logPrice, multiple, normal) = MarketPrice.BeginStep(tick, i);
        logPrice += pressure;
        var gap = LaneMath.Log(Vec.Max(Backing[i], MinValue)) - (logPrice + _logStart - LogPar[i]);
        reverted = Vec.Max(reverted, Vec.Where((knownBacking < SoundBacking) & (gap < 0), _repricedShare));
        MarketPrice.ImpactDecay[i] = p.PegReversion * (1 - Run[i]);
        logPrice += gap * reverted + multiple * (p.PegVolatility * _sqrtYears) * Vec.Sqrt(varianceShare) * normal;
        var jump = p.JumpIntensity > 0
            ? _jumps.Sum(tick.Words(JumpDraw, i), p.JumpIntensity * _years * multiple * multiple)
            : 0;
        var variance = multiple * multiple * (p.PegVolatility * p.PegVolatility) + Vec.Max(UnderlyingVariance[i], 0);
        MarketPrice.Publish(tick, i, logPrice + jump, normal, new PriceMotion(variance, jump + UnderlyingJump[i]));
        PegRatio[i] = MarketPrice.Price[i] / par;
        Condition.ServedShare[i] = Vec.Min(PegRatio[i], 1);
        Condition.HeldShare[i] = Backing[i];
        DepegTime[i] = Vec.Where(PegRatio[i] < 1.0 - p.RunThreshold, tick.Seconds);
        var shift = LaneMath.Exp(Vec.Min(MarketPrice.LogShift[i], MaxLogShift));
        ParPrice[i] = par;
        DilutedBacking[i] = ComputeDilutedBacking(i, trueBacking);
        FairPrice[i] = par * shift * (SupportRatio[i] * DilutedBacking[i]);
    }

    /// <summary>
    /// Processes exits and redemptions. Returns the change in the log price that results from the sales and from the
    /// change in par.
    /// </summary>
    private Vec ProcessExits(in Tick tick, int i, Vec par)
    {
        var excessDiscount = Vec.Max(1 - PegRatio[i] - p.RunThreshold, 0);
        var exiting = (excessDiscount > 0).Any
            ? -LaneMath.Expm1(-(p.RunSpeed * _years) * excessDiscount) * Holders[i]
            : 0;
        var sold = p.SellShare * exiting;
        Sell[i] = sold;
        SellSteady[i] = sold;
        var requested = Queue[i] + (exiting - sold);
        var paid = Redeem(tick, i, CrossBridge(tick, i, requested, par), par);
        Redeemed[i] = paid;
        var logPar = LaneMath.Log(UnderlyingPrice[i] / InitialUnderlyingPrice[i]);
        var pressure = logPar - LogPar[i] - p.RunImpact * sold / Vec.Max(Supply[i], 1e-9);
        Holders[i] -= exiting - sold;
        Queue[i] = Vec.Max(requested - paid, 0);
        LogPar[i] = logPar;
        Supply[i] = Holders[i] + Queue[i];
        Run[i] = Vec.Min(Queue[i] / Vec.Max(Supply[i], 1e-9), 1);
        return pressure;
    }

    /// <summary>
    /// Accepts requests up to the issuer's capacity, and returns the tokens that are ready for payment.
    /// </summary>
    private Vec CrossBridge(in Tick tick, int i, Vec requested, Vec par)
    {
        var crossing = BridgedRedemptions.Crossing[i];
        var accepted = Vec.Clamp(requested - crossing, 0, p.RedemptionCapacity * _years * p.Supply);
        var hasBridge = BridgedRedemptions.BridgeTransfers.HasBridge(i);
        if (hasBridge.None)
        {
            return accepted;
        }

        // A request that the reserve cannot pay must not take assets from the bridge.
        var payable = p.BackingType == PegBackingType.Reserve ? Vec.Max(AvailableReserve(i) - crossing, 0) : accepted;
        var sent = Vec.Where(hasBridge, p.BridgedShare * Vec.Min(accepted, payable));
        var direct = Vec.Select(hasBridge, (1 - p.BridgedShare) * Vec.Min(accepted, payable), accepted);

        // Rounding can leave more tokens on the bridge than in the queue, which matters once a run has taken the rest.
        return Vec.Min(direct + BridgedRedemptions.Step(tick, i, sent, par), requested);
    }

    /// <summary>Pays redemptions as far as the backing allows, and returns the number of tokens redeemed.</summary>
    private Vec Redeem(in Tick tick, int i, Vec due, Vec par)
    {
        if (p.BackingType == PegBackingType.Reserve)
        {
            var paid = Vec.Min(due, AvailableReserve(i));
            Reserve[i] = Vec.Max(Reserve[i] - paid, 0);
            return paid;
        }

        var marketCap = SeigniorageTokenPrice[i] * SeigniorageTokenSupply[i] / par;
        var canMint = marketCap > MinMintingBacking * Supply[i];
        var absorbed = Vec.Where(canMint, Vec.Min(due, MintSpiral.MaxPressure / p.SeigniorageTokenImpact * marketCap));
        var fall = MintSpiral.LogPriceChange(Vec.Where(canMint, p.SeigniorageTokenImpact * absorbed / marketCap));
        var salePrice = SeigniorageTokenPrice[i] * LaneMath.Exp(fall);
        var deviation = p.SeigniorageTokenVolatility * _sqrtYears;
        var move = LaneMath.Exp(deviation * tick.Normal(SeigniorageDraw, i) - 0.5 * deviation * deviation);
        Minted[i] = absorbed * par / salePrice;
        SeigniorageTokenSupply[i] += Minted[i];
        SeigniorageTokenPrice[i] = Vec.Clamp(salePrice * move, MinValue, 1 / MinValue);
        return absorbed;
    }

    /// <summary>
    /// Returns the reserve that is available for redemptions. The inaccessible amount stays fixed while the rest is
    /// paid out.
    /// </summary>
    private Vec AvailableReserve(int i)
    {
        var blocked = Vec.Clamp(ReserveLoss[i], 0, 1) * (p.Supply * p.ReserveRatio);
        return Vec.Max(Reserve[i] - blocked, 0);
    }

    private (Vec Total, Vec Unbacked) GetShortfall(int i, Vec bridgeBacking)
    {
        var total = p.BridgedShare * (1 - Vec.Clamp(bridgeBacking, 0, 1));
        var containment = Theft.GetContainment(bridgeBacking);
        var initial = p.BridgedShare * (1 - Vec.Clamp(InitialBridgeBacking[i], 0, 1));
        return (total, Vec.Clamp(DilutingShare[i], 0, 1) * containment * Vec.Max(total - initial, 0));
    }

    private void UpdateSupportRatio(int i, Vec par)
    {
        var support = p.BackingType == PegBackingType.Reserve
            ? AvailableReserve(i)
            : SeigniorageTokenPrice[i] * SeigniorageTokenSupply[i] / par;
        var hasSupply = Supply[i] > MinSupplyShare * p.Supply;
        SupportRatio[i] = Vec.Select(hasSupply, Vec.Min(support / Supply[i], 1), SupportRatio[i]);
    }

    private Vec ComputeDilutedBacking(int i, Vec bridgeBacking)
    {
        var (shortfall, unbacked) = GetShortfall(i, bridgeBacking);
        return (1 - (shortfall - unbacked)) / (1 + unbacked);
    }
}
