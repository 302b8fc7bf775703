using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Margin;

/// <summary>
/// GMX-style perpetual futures that open and close at the oracle price against a liquidity pool. The pool pays traders'
/// profits and receives their losses.
/// </summary>
/// <remarks>
/// <para>
/// Each side, long and short, holds q tokens that were opened for C dollars. M is the market price and P the oracle
/// price, which lags behind M. dt is the tick length and Z a standard normal draw:
/// </para>
/// <code>
/// demand        = volume * exp(-tradeFee / feeTolerance) * dt * exp(s * Z - s^2 / 2)
/// s^2           = ln(1 + (exp(minuteBurst^2) - 1) * 1 minute / dt)
/// opened        = min(the side's share of demand, openInterestCap - C, reserveFactor * pool - q * P)
/// share closed  = min(dt / holdingTime, 1), or 1 once its equity is at most maintenanceMargin * q * P
/// long profit   = max(q * P - C, -C / leverage)
/// short profit  = max(C - q * P, -C / leverage)
/// arbitrage     = min(informedVolume * dt, n * min(openInterestCap, reserveFactor * pool) - A)
///                 * max(|M / P - 1| - 2 * tradeFee, 0) + change in the value of A at M
/// n             = (move of P in the tick / (M - P))^2, at least 1 and at most one per block
/// fees          = tradeFee * (opened + closed) + borrowFee * q * P * dt
/// bad debt      = traders' losses beyond their margin, at liquidation or at M at the end of the run
/// next pool     = pool + fees - profits paid - arbitrage - manipulators' profit
/// </code>
/// <para>
/// Without a file of positions, each side starts with its mean demand of one holdingTime, as far as the caps allow.
/// Arbitrageurs hold positions of A dollars until the oracle catches up. They close the same share of them as P has
/// covered of its distance from M, and all of them when the two prices cross. In a long tick they do so n times,
/// which is the number of random steps of that distance that make up the oracle's move. Their positions are valued at M
/// in every tick, so a gradual move under a frozen oracle costs as much as a jump.
/// </para>
/// <para>If the pool cannot pay all claims in a tick, it pays them pro rata. The remainder counts as unpaid.</para>
/// <para>
/// Positions from a file are simulated row by row, in addition to this flow. They count towards the caps, pay the
/// borrowing fee from their collateral, and are held until they are liquidated. Their profit in excess of the pool
/// counts as unpaid at the end.
/// </para>
/// <para>
/// Demand is split equally between the sides, and shifts towards longs after M rises. Trading stops while the oracle
/// price is rejected. The measures value open positions at M.
/// </para>
/// <para>
/// Traders trade only with the pool and have no price impact, so the pool pays an attacker that moves the price
/// elsewhere. Sources: GMX v2 (open interest against a pool, borrowing fee of 0.2 per year at full utilisation, trading
/// fee of 5 to 7 bps); Synthetix. Volume and holding time are assumed, not calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   perps: {kind: pool-perpetuals, oracle: feed, market: eth, pool: 100M USD,
///     openInterestCap: 30M USD, tradeFee: 6 bps}
/// </code></example>
[Component("pool-perpetuals", Family.Margin)]
[SameInstance("market", "oracle/market")]
[Protocol("GMX v2", Scope = "Follows its liquidation condition. Price impact and funding are not modelled.")]
[Slot(
    "chain",
    "Chain on which the contracts run, and whose halts they share. Nothing opens, closes or is liquidated during a "
    + "halt. Its gas price and congestion do not pass.")]
[Slot(
    "oracle",
    "Oracle by which the contracts value the underlying asset. Positions trade at its price, so the pool pays for "
    + "its lag and errors. Trading stops while it reverts or is older than maxPriceAge. Otherwise a paused oracle's "
    + "last price is used.")]
[Slot(
    "market",
    "Market of the underlying asset. It values open positions and informs arbitrageurs, and trades do not move it. "
    + "It must be the market that the oracle tracks, which is also the default.",
    IsMarket = true)]
[DefiningMechanism("the fees that traders pay to the pool", "tradeFee", "borrowFee")]
[MainParameters(
    "pool", "openInterestCap", "tradeFee", "leverage", "maintenanceMargin", "reserveFactor", "borrowFee", "volume",
    "informedVolume", "maxPriceAge")]
[MainMeasures("providerLoss", "badDebt", "latencyArbitrageLoss", "fees", "liquidated")]
public sealed class PoolPerpetuals(PoolPerpetuals.Parameters p) : Component, IPositionHolder
{
    private const string FillKey = "fillCaps";
    private const int DemandDraw = 0;
    private const int Long = 0;
    private const int Short = 1;

    private readonly double _initialEquity = p.Pool - p.InitialProfit;
    private readonly double _volume = p.Volume * LaneMath.Exp(-p.TradeFee / p.FeeTolerance);

    private double _closedShare;
    private double _trendDecay;
    private double _burst;

    public sealed record Parameters : IDataDependentParameters, IConstrainedParameters
    {
        /// <summary>
        /// File of real positions that are open at the start, as in <c>{file: positions.csv, market: ETH}</c>.
        /// </summary>
        public MarginBook? Positions { get; init; }

        /// <summary>
        /// Share of a position's value below which its equity is liquidated. The default of 0 liquidates when the
        /// margin is exhausted (assumed). GMX v2 uses 0.5 to 1 % (unverified).
        /// </summary>
        [Plausible(0, 0.01)] [RiskTerm(Looser.Neither)]
        [Bounds(0, 0.5)] public Quantity<Fraction> MaintenanceMargin { get; init; } = new(0);

        /// <summary>Validity check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>
        /// Initial capital of the liquidity pool, before traders' unrealised profit. With a file of positions, the
        /// default is the smallest pool that the default reserveFactor allows for them.
        /// </summary>
        [RiskTerm(Looser.Neither, UsedIf = nameof(FileTerms.FillCaps))]
        [Bounds(1e3, 1e12)] public Quantity<Usd> Pool { get; init; } = new(100e6);

        /// <summary>
        /// Maximum open interest on each side. Positions count at their entry value, as in GMX v2, so a change in the
        /// oracle price does not use up the cap. With none, only reserveFactor limits the positions.
        /// </summary>
        [RiskTerm(Looser.Higher, IsBound = true, UsedIf = nameof(FileTerms.FillCaps))]
        [Bounds(0, 1e12, AllowsNone = true)] public Quantity<Usd> OpenInterestCap { get; init; } = new(Quantity.None);

        /// <summary>Maximum value of each side as a share of the pool.</summary>
        [RiskTerm(Looser.Higher, IsBound = true, UsedIf = nameof(FileTerms.FillCaps))]
        [Bounds(0, 5)] public Quantity<Fraction> ReserveFactor { get; init; } = new(0.95);

        /// <summary>
        /// Mean value of the positions that traders would open if there were no fee. With a file of positions, the
        /// default is 0.
        /// </summary>
        [Bounds(0, 1e7)] public Quantity<UsdPerSecond> Volume { get; init; } = new(50e6 / 86_400);

        /// <summary>
        /// Trading fee at which demand falls to 1/e, about a third, of its fee-free level (assumed, not calibrated).
        /// </summary>
        [Bounds(1e-5, 1)] public Quantity<Fraction> FeeTolerance { get; init; } = new(0.002);

        /// <summary>
        /// Standard deviation of the logarithm of the demand in one minute. Different minutes are independent
        /// (assumed).
        /// </summary>
        [Bounds(0, 3)] public Quantity<Number> MinuteBurst { get; init; } = new(0.5);

        /// <summary>Sensitivity of the long share of demand to the price trend over about one day.</summary>
        [Bounds(0, 20)] public Quantity<Number> Momentum { get; init; } = new(3);

        /// <summary>Mean time until a position is closed.</summary>
        [DelaysLosses(Multiple = 3)]
        [Bounds(60, 31_536_000)] public Quantity<Second> HoldingTime { get; init; } = new(43_200);

        /// <summary>Value of a position divided by its margin. Some exchanges offer more than 1,000.</summary>
        [Bounds(1, 2000)] public Quantity<Number> Leverage { get; init; } = new(10);

        /// <summary>
        /// Volume traded by latency arbitrageurs, who see the market price before the oracle does, whenever it is
        /// profitable (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1e7)] public Quantity<UsdPerSecond> InformedVolume { get; init; } = new(200e6 / 86_400);

        /// <summary>Fee for opening or closing a position.</summary>
        [Bounds(0, 0.05)] public Quantity<Fraction> TradeFee { get; init; } = new(0.0006);

        /// <summary>Borrowing fee that open positions pay to the pool.</summary>
        [Bounds(0, 10)] public Quantity<PerYear> BorrowFee { get; init; } = new(0.15);

        /// <summary>The switch that a file of positions adds.</summary>
        public AddedParameters FileSettings { get; init; } = AddedParameters.None;

        /// <summary>Net amount that the pool would pay if the positions from the file closed at the start.</summary>
        internal double InitialProfit => FillPositions() is { } book ? PoolPositions.SumProfit(book) : 0;

        private OpenInterest OpenInterestOfFile => Kernel.Margin.OpenInterest.Sum(Positions!.GetOpenInterests());

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            var largerSide = OpenInterestOfFile.LargerSide;
            changes.SetDefault("pool", Math.Clamp(largerSide / ReserveFactor, 1e3, 1e12));
            changes.SetDefault("volume", 0);
            changes.Add(new ParameterInfo(
                FillKey, Unit: null, Low: 0, High: 1, IsInteger: true, Choices: null, Default: 0,
                typeof(FileTerms).GetProperty(nameof(FileTerms.FillCaps))!));
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (Positions is { } book && (book.HasTiers || book.Accounts.Any(account => account.Positions.Count > 1)))
            {
                yield return ("positions", "a pool has one market, no tiers and only isolated positions; remove the "
                    + "key assets, and give each position its own collateral or equity");
            }
            else if (Positions is { HasTokenCollateral: true })
            {
                yield return ("positions", "a pool takes only dollars as margin; use the kind perpetual-margin, or "
                    + "skip the column with ignoreColumns: [tokenCollateral] to treat the tokens as dollars");
            }
            else if (InitialProfit >= Pool)
            {
                yield return ("pool", FormattableString.Invariant(
                    $"is {Pool.Value:N0} USD, but must exceed the positions' profit of {InitialProfit:N0} USD"));
            }

            if (Volume > 0 && Leverage * MaintenanceMargin >= 1)
            {
                yield return ("leverage", FormattableString.Invariant(
                    $"a leverage of {Leverage.Value:G6} is a margin of {100 / Leverage.Value:G4} %, which must exceed ")
                    + "maintenanceMargin, or every position would be liquidated as it opens; lower one of them");
            }
        }

        /// <summary>Returns the positions from the file, grown to the limits if they are filled, or null.</summary>
        internal MarginBook? FillPositions()
        {
            if (Positions is not { Markets.Count: 1 } book || FileSettings.Find(FillKey) is not > 0)
            {
                return Positions;
            }

            var sides = book.Accounts.SelectMany(account => account.Positions).GroupBy(position => position.IsLong);
            var entryValue = sides.Max(side => side.Sum(position => Math.Abs(position.Size) * position.EntryPrice));
            var multiple = Math.Min(OpenInterestCap / entryValue, ReserveFactor * Pool / OpenInterestOfFile.LargerSide);
            return OpenInterestFill.Scale(book, multiple - 1);
        }
    }

    /// <summary>The description of the parameter that a file of positions adds.</summary>
    internal sealed record FileTerms
    {
        /// <summary>
        /// True if the positions from the file and their margin grow until the larger side reaches openInterestCap or
        /// reserveFactor. It is the default if the campaign writes one of them, or varies pool.
        /// </summary>
        public bool FillCaps { get; init; }
    }

    /// <summary>The claim on an insurer for the profits that the pool cannot pay.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>Oracle price at which positions open and close.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    public Valuation Valuation { get; } = new("market.price");

    public ForcedClosures ForcedClosures { get; } = new();

    public FreeCredit FreeCredit { get; } = new("oracle");

    public PoolPositions PoolPositions { get; } = new(p.FillPositions(), p.MaintenanceMargin, p.TradeFee);

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Pause switch. While it is on, no position can be opened or closed.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Multiplier applied to the open interest cap.</summary>
    [Scales("openInterestCap")] public Lane<Number> CapMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Profit that attackers claim on positions that settle at a manipulated price.</summary>
    public Lane<Usd> AttackGain { get; } = Lane.Inbox<Usd>();

    /// <summary>Size of each side in tokens.</summary>
    public Lane<Token> Size { get; } = Lane.State<Token>(0, 2);

    /// <summary>Entry value of each side.</summary>
    public Lane<Usd> Entry { get; } = Lane.State<Usd>(0, 2);

    /// <summary>Price trend: the sum of log returns, exponentially weighted with a time constant of one day.</summary>
    public Lane<Number> Trend { get; } = Lane.State<Number>();

    /// <summary>Market price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Market price less the oracle price in the previous tick.</summary>
    public Lane<UsdPerToken> PreviousGap { get; } = Lane.State<UsdPerToken>();

    /// <summary>Entry value of the positions that latency arbitrageurs hold.</summary>
    public Lane<Usd> ArbitragePosition { get; } = Lane.State<Usd>();

    /// <summary>Size of those positions in tokens. It is negative if they are short.</summary>
    public Lane<Token> ArbitrageSize { get; } = Lane.State<Token>();

    /// <summary>Profit on those positions. It is deducted from the pool, but backs them until they close.</summary>
    public Lane<Usd> OpenArbitrageProfit { get; } = Lane.State<Usd>();

    /// <summary>Capital of the liquidity pool.</summary>
    [CreditLoss] [PaidFrom("pool", "unpaid")]
    [Reserve] [Balance("usd")] [Bounds(0)] public Lane<Usd> Pool { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Net amount that traders paid to the pool in this tick.</summary>
    [Inflow("usd")] public Lane<Usd> Earned { get; } = Lane.State<Usd>();

    /// <summary>
    /// Maximum open interest per side. A single trader can hold this much after the others have closed. It is 0 while
    /// trading is stopped.
    /// </summary>
    [Bounds(0)] public Lane<Usd> OpenInterestLimit { get; } = Lane.Output<Usd>();

    /// <summary>Fee for opening or closing a position.</summary>
    [Bounds(0, 0.05)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>(p.TradeFee);

    /// <summary>Market value of the larger side.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> OpenInterest { get; } = Lane.Output<Usd>(0, Aggregation.Mean);

    /// <summary>
    /// Share of the pool's initial equity that is lost if all positions close at the market price. It is at most 1, and
    /// a negative value is a gain.
    /// </summary>
    [PaidFrom("pool", "unpaid")]
    [BorneBy("liquidity providers", "pool", ShareOf = ["pool"])] [Peak] [CreditLoss]
    [DisplayName("liquidity providers' loss")]
    [Bounds(double.NegativeInfinity, 1)]
    [HasExposure] public Lane<Fraction> ProviderLoss { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Value of the positions that traders requested to open.</summary>
    [Bounds(0)] public Lane<Usd> RequestedVolume { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Share of the requested volume that was rejected because of the caps or while trading stopped.</summary>
    [DisplayName("share of trades rejected")] [MeanOver(nameof(RequestedVolume))]
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0, 1)] public Lane<Fraction> RejectedShare { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Trading and borrowing fees that the pool earned, except from arbitrageurs and manipulators.</summary>
    [Bounds(0)] public Lane<Usd> Fees { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value that the pool paid to traders who manipulated the price, net of their fees.</summary>
    [PaidFrom("pool", "unpaid")]
    [BorneBy("liquidity providers", "providerLoss", "pool", "linked.victimLoss")] [Cumulative]
    [Loss] [DisplayName("value taken by manipulation")]
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Usd> Manipulated { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Value that the pool paid to latency arbitrageurs, who saw the market price before the oracle did, net of their
    /// fees. It is negative if the market returned to the oracle's price at their expense.
    /// </summary>
    [BorneBy("liquidity providers", "providerLoss", "pool")] [PaidFrom("pool", "unpaid")]
    [Loss(IsRunningCost = true)] [DisplayName("loss to latency arbitrage")]
    public Lane<Usd> LatencyArbitrageLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Traders' losses in excess of their margin, which the pool cannot collect. It is measured at the market price,
    /// and includes the positions that are still open. The providerLoss is already net of it.
    /// </summary>
    [BorneBy("liquidity providers", "peakBadDebt")] [Peak(nameof(PeakBadDebt))] [CreditLoss]
    [Loss] [Bounds(0)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Highest bad debt so far.</summary>
    [BorneBy("liquidity providers", "badDebt")] [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> PeakBadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Bad debt of the positions that have been closed.</summary>
    public Lane<Usd> RealisedBadDebt { get; } = Lane.State<Usd>();

    /// <summary>Profits that the pool could not pay.</summary>
    [BorneBy("profitable traders", "linked.unpaid")] [Peak(nameof(PeakUnpaid))] [CreditLoss]
    [Loss] [Bounds(0)] public Lane<Usd> Unpaid { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Highest sum so far of the unpaid profits and the open profits that exceed the pool.</summary>
    public Lane<Usd> PeakUnpaid { get; } = Lane.Output<Usd>();

    /// <summary>Unpaid profits divided by the sum of the initial pool and the unpaid profits.</summary>
    [CreditLoss]
    [HasExposure] [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => p.Pool.Value;

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() =>
        StartingPrices.Check(OraclePrice.Span[0], Valuation.NamedMarketPrice.Span[0], p.Positions);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [new(Math.Max(p.HoldingTime / 12, blockSeconds), "a position stays open for at least one tick")];

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current)
    {
        var present = (PoolPerpetuals)current;
        var ratio = Valuation.OracleRatio(OraclePrice[0], 0) / present.Valuation.OracleRatio(present.OraclePrice[0], 0);
        return PoolPositions.GetNewlyLiquidatable(present.PoolPositions, ratio);
    }

    protected override void Start(in Tick tick, int i)
    {
        Pool[i] = p.Pool;
        PoolPositions.Start(OraclePrice[i], i);
        PreviousPrice[i] = Valuation.MarketPrice(OraclePrice[i], i);
        OpenInterestLimit[i] = MaxOpenInterest(i);
        if (FreeCredit.Scope is not null)
        {
            FreeCredit.Start(oracle: 0, PreviousPrice[i], i);
        }

        for (var side = Long; side <= Short && p.Positions is null; side++)
        {
            Entry[side, i] = Vec.Min(0.5 * _volume * p.HoldingTime, OpenInterestLimit[i]);
            Size[side, i] = Entry[side, i] / OraclePrice[i];
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        _closedShare = Math.Min(tick.Seconds / p.HoldingTime, 1);
        _trendDecay = LaneMath.Exp(-tick.Seconds / 86_400);
        _burst = Math.Sqrt(LaneMath.Log(1 + LaneMath.Expm1(p.MinuteBurst * p.MinuteBurst) * 60 / tick.Seconds));
    }

    protected override void Step(in Tick tick, int i)
    {
        var price = OraclePrice[i];
        var marketPrice = Valuation.MarketPrice(price, i);
        Trend[i] = Trend[i] * _trendDecay + LaneMath.Log(marketPrice / PreviousPrice[i]);
        PriceCheck.Update(tick, i);
        ForcedClosures.Reset(i);
        var isOpen = PriceCheck.IsAccepted(i) & ChainIsUp[i] & !Halted.IsOn(i);
        Condition.IsOperating[i] = isOpen;
        var demand = _volume * tick.Seconds
            * LaneMath.Exp(_burst * tick.Normal(DemandDraw, i) - 0.5 * _burst * _burst);
        var longShare = Vec.Clamp(0.5 + p.Momentum * Trend[i], 0, 1);

        RequestedVolume[i] = demand;
        var (traderProfit, closingFees) =
            PoolPositions.Liquidate((price, marketPrice), isOpen, ForcedClosures, ref RealisedBadDebt[i], i);
        Fees[i] = closingFees + PoolPositions.ChargeFee(price, p.BorrowFee * tick.Years, i);
        Vec rejected = 0;
        for (var side = Long; side <= Short; side++)
        {
            var equity = UncappedProfit(i, side, price) + Entry[side, i] / p.Leverage;
            var hasLostMargin = isOpen & (equity <= p.MaintenanceMargin * Size[side, i] * price);
            var marketEquity = UncappedProfit(i, side, marketPrice) + Entry[side, i] / p.Leverage;
            var liquidatedValue = Vec.Where(hasLostMargin, Size[side, i] * marketPrice);
            PoolPositions.Liquidated[i] += liquidatedValue;
            var isHealthyAtMarket = marketEquity > p.MaintenanceMargin * liquidatedValue;
            ForcedClosures.Record(liquidatedValue, marketEquity - Vec.Max(equity, 0), isHealthyAtMarket, i);
            RealisedBadDebt[i] += Vec.Where(hasLostMargin, Vec.Max(-marketEquity, 0));
            traderProfit += Close(i, side, price, Vec.Select(hasLostMargin, 1, Vec.Where(isOpen, _closedShare)));
            var requested = RequestedVolume[i] * (side == Long ? longShare : 1 - longShare);
            var opened = Vec.Where(isOpen, Vec.Min(requested, RemainingCapacity(i, side)));
            rejected += requested - opened;
            Size[side, i] += opened / price;
            Entry[side, i] += opened;
            Fees[i] += opened * p.TradeFee + Size[side, i] * price * (p.BorrowFee * tick.Years);
        }

        RejectedShare[i] = Vec.Where(RequestedVolume[i] > 0, Vec.Min(rejected / RequestedVolume[i], 1));
        Settle(i, traderProfit, Arbitrage(tick, i, marketPrice, isOpen));
        Publish(tick, i, marketPrice);
        OpenInterestLimit[i] = Vec.Where(isOpen, MaxOpenInterest(i));
        PreviousPrice[i] = marketPrice;
        PreviousGap[i] = marketPrice - price;
        if (FreeCredit.Scope is not null)
        {
            CountFalseGains(tick, marketPrice, i);
        }
    }

    /// <summary>Counts what the largest position gains if it opens at a wrong price and closes at the right one.
    /// </summary>
    private void CountFalseGains(in Tick tick, Vec marketPrice, int i)
    {
        var gap = PriceGap.Observe(FreeCredit, tick, OraclePrice[i], marketPrice, i);
        var room = Vec.Max(OpenInterestLimit[i] - ArbitragePosition[i], 0);
        var gains = Vec.Where(gap.IsFalse, Vec.Clamp(room * (gap.Lasting - 2 * p.TradeFee), 0, Pool[i]));
        var loss = gap.Count(FreeCredit, tick, gains, BadDebt[i], i);
        FreeCredit.Raise(PeakBadDebt, loss, i);
        ProviderLoss[i] = Vec.Min(ProviderLoss[i] + (loss - BadDebt[i]) / _initialEquity, 1);
    }

    /// <summary>Closes and opens the latency arbitrageurs' positions, and returns their profit in the tick.</summary>
    private Vec Arbitrage(in Tick tick, int i, Vec marketPrice, Mask isOpen)
    {
        var price = OraclePrice[i];
        var heldProfit = ArbitrageSize[i] * (marketPrice - PreviousPrice[i]);
        var isStillLagging = (marketPrice - price) * PreviousGap[i] > 0;
        var keptShare = Vec.Where(isStillLagging, Vec.Clamp((PreviousPrice[i] - price) / PreviousGap[i], 0, 1));
        ArbitragePosition[i] *= keptShare;
        ArbitrageSize[i] *= keptShare;
        OpenArbitrageProfit[i] *= keptShare;

        var profitRate = Vec.Max(Vec.Abs(marketPrice / price - 1) - 2 * p.TradeFee, 0);
        var limit = Vec.Min(GetCap(i), p.ReserveFactor * (Pool[i] + OpenArbitrageProfit[i]));
        var room = Vec.Max(limit - ArbitragePosition[i], 0);
        var gapsCovered = (price - (PreviousPrice[i] - PreviousGap[i])) / (marketPrice - price);
        var roundTrips = Vec.Min(gapsCovered * gapsCovered, tick.Seconds / Keepers.DefaultBlockSeconds);
        var turnover = room + limit * Vec.Max(roundTrips - 1, 0);
        var opened = Vec.Where(isOpen & (profitRate > 0), Vec.Min(p.InformedVolume * tick.Seconds, turnover));
        ArbitragePosition[i] += Vec.Min(opened, room);
        ArbitrageSize[i] += Vec.Min(opened, room) / Vec.Select(marketPrice > price, price, -price);
        return opened * profitRate + heldProfit;
    }

    /// <summary>Closes a share of one side and returns the traders' profit, which the pool must pay.</summary>
    private Vec Close(int i, int side, Vec price, Vec share)
    {
        var profit = share * CappedProfit(i, side, price);
        Fees[i] += share * Size[side, i] * price * p.TradeFee;
        Size[side, i] -= share * Size[side, i];
        Entry[side, i] -= share * Entry[side, i];
        return profit;
    }

    private Vec UncappedProfit(int i, int side, Vec price)
    {
        var gain = Size[side, i] * price - Entry[side, i];
        return side == Long ? gain : -gain;
    }

    private Vec CappedProfit(int i, int side, Vec price) =>
        Vec.Max(UncappedProfit(i, side, price), Entry[side, i] / -p.Leverage);

    /// <summary>Pays the profits of a tick as far as the pool can, and records what was paid.</summary>
    private void Settle(int i, Vec traderProfit, Vec arbitrageProfit)
    {
        var due = traderProfit + arbitrageProfit + AttackGain[i] - Fees[i];
        var payout = Vec.Min(due, Pool[i]);
        var unpaid = due - payout;
        var claims = Vec.Max(traderProfit, 0) + Vec.Max(arbitrageProfit, 0) + AttackGain[i];
        var paidShare = Vec.Max(1 - Vec.Where(unpaid > 0, unpaid / claims), 0);
        Unpaid[i] += unpaid;
        LatencyArbitrageLoss[i] = Vec.Select(arbitrageProfit > 0, arbitrageProfit * paidShare, arbitrageProfit);
        OpenArbitrageProfit[i] = Vec.Max(OpenArbitrageProfit[i] + LatencyArbitrageLoss[i], 0);
        Manipulated[i] += AttackGain[i] * paidShare;
        Pool[i] -= payout;
        Earned[i] = -payout;
    }

    private void Publish(in Tick tick, int i, Vec price)
    {
        var longs = TotalSize(i, Long) * price;
        var shorts = TotalSize(i, Short) * price;
        OpenInterest[i] = Vec.Max(longs, shorts);
        var (openProfit, deficit) = PoolPositions.Value(price, i);
        var equity = Pool[i] - CappedProfit(i, Long, price) - CappedProfit(i, Short, price) - openProfit;
        for (var side = Long; side <= Short; side++)
        {
            deficit += CappedProfit(i, side, price) - UncappedProfit(i, side, price);
        }

        BadDebt[i] = RealisedBadDebt[i] + deficit;
        PeakBadDebt[i] = Vec.Max(PeakBadDebt[i], BadDebt[i]);
        PeakUnpaid[i] = Vec.Max(PeakUnpaid[i], Unpaid[i] + Vec.Max(-equity, 0));
        if (tick.IsLast && p.Positions is not null)
        {
            Unpaid[i] += Vec.Max(-equity, 0);
        }

        InsuranceCover.Claim(i, Unpaid[i]);
        InsuranceCover.ErasedShortfall[i] = tick.IsLast ? Vec.Max(PeakUnpaid[i] - Unpaid[i], 0) : 0;
        Haircut[i] = Unpaid[i] / (Unpaid[i] + p.Pool);
        Condition.HeldShare[i] = 1 - Haircut[i];
        ProviderLoss[i] = 1 - Vec.Max(equity, 0) / _initialEquity;
    }

    private Vec TotalSize(int i, int side) => Size[side, i] + PoolPositions.HeldSize[side, i];

    private Vec GetCap(int i) => p.OpenInterestCap.IsNone ? Quantity.None : p.OpenInterestCap * CapMultiple[i];

    private Vec MaxOpenInterest(int i) => Vec.Min(GetCap(i), p.ReserveFactor * Pool[i]);

    private Vec RemainingCapacity(int i, int side)
    {
        var underCap = GetCap(i) - Entry[side, i] - PoolPositions.HeldEntry[side, i];
        var underReserve = p.ReserveFactor * Pool[i] - TotalSize(i, side) * OraclePrice[i];
        return Vec.Max(Vec.Min(underCap, underReserve), 0);
    }
}
