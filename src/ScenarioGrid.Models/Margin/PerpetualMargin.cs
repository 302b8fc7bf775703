using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin;

/// <summary>
/// Clearing house for leveraged perpetual futures, with margin calls, liquidations, an insurance fund, a backstop
/// vault, auto-deleveraging and socialised losses.
/// </summary>
/// <remarks>
/// <para>
/// A cohort has signed size s and dollar balance Q. P is the mark (oracle) price, F the cumulative funding paid per
/// long token, and f the maintenance margin rate, initialMargin * maintenanceFraction. Z takes equally spaced quantiles
/// of the standard normal distribution, one per cohort:
/// </para>
/// <code>
/// initial leverage    clamp(leverage * exp(leverageSpread * Z), 1, 1 / bookInitialMargin), without a file
/// equity              E = Q + s * (P - F)
/// maintenance margin  M = f * |s| * P
/// margin call if      E &lt; marginCallRatio * M
/// margin added        max(initialMargin * |s| * P - E, 0), with isolated margin only
/// liquidated if       E &lt; M
/// closed in a round   the share 1 - E / (restoredMargin * M), at most closePerBlock
/// maximum slippage    fillSpread * f * clamp(1 - E / M, 0, 1), as a share of P
/// funding per year    P * clamp(1095 * (venue price / P - 1) + fundingInterest, -fundingCap, fundingCap)
/// </code>
/// <para>
/// The factor 1095 is the number of eight-hour funding periods in a year. The bankruptcy price is the price at which E
/// is 0. A fill at a better price pays a fee of at most liquidationFee to the insurance fund. The loss from a worse
/// fill falls on the fund, the backstop vault, profitable traders (pro rata) and the counterparties of the fills, in
/// that order.
/// </para>
/// <para>
/// A round is a block in which keepers act. The rounds of a long tick follow each other at the same mark price. Each
/// allows for the fees and slippage of the earlier ones, and has as much of the venue's depth as has been refilled.
/// </para>
/// <para>
/// If the venue cannot absorb a liquidation, the backstop vault takes the position over once E is below
/// backstopThreshold * M. It unwinds the position on the venue, and is itself deleveraged if its equity is exhausted.
/// A bankrupt position for which the vault has no room is deleveraged at once.
/// </para>
/// <para>
/// Bankrupt positions that the fund cannot cover are auto-deleveraged (ADL). They are closed at the bankruptcy price
/// against profitable positions, in descending order of leverage * profit / entry value. The gain of the liquidation
/// feedback loop is 2 * q / (w * x), where a relative price move of w makes q tokens liquidatable and x is the venue's
/// token reserve.
/// </para>
/// <para>
/// The venue is the contract's order book. Closing a long sells the base token there, closing a short buys it, and the
/// counterparty (the taker) takes over the position. At any price, all sizes therefore sum to 0, and all balances, the
/// fund and the vault sum to the money paid in less gas.
/// </para>
/// <para>
/// The cohorts are the rows of a file of positions, or are generated at the initial mark price. They do not change with
/// initialMargin unless tradersAdapt is true. The model assumes that traders do not open or close positions
/// voluntarily, and that orders fill at the tick's average price.
/// </para>
/// <para>
/// Source: dYdX v4 (liquidations, insurance fund, deleveraging, launch parameters), Hyperliquid (isolated margin,
/// ranking, backstop vault), Derive (funding). Traders' leverage and behaviour are assumed.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   book: {kind: order-book-venue, market: eth}
///   perps: {kind: perpetual-margin, oracle: feed, router: book,
///     openInterest: 500M USD, initialMargin: 5 %, maintenanceFraction: 60 %}
/// </code></example>
[Component("perpetual-margin", Family.Margin)]
[Protocol("dYdX v4", "Hyperliquid", Scope = "Generic model that combines mechanisms of both exchanges.")]
[OracleMatchesVenue]
[Slot("gateway", "Service through which keepers reach the chain. Without it, they reach it directly.")]
[Slot("oracle", "Oracle by which the contracts value the underlying asset.")]
[Slot("chain", "Chain on which liquidations compete for gas. Without it, they meet no congestion or halt.")]
[Slot("router", "Venue or router at which liquidated positions are closed.")]
[MainParameters(
    "openInterest", "initialMargin", "maintenanceFraction", "initialInsuranceFund", "initialBackstop",
    "liquidationFee", "marginMode", "leverage", "closePerBlock", "keeperLatency")]
[MainMeasures("badDebt", "insuranceDraw", "adlLoss", "socialisedLoss", "liquidated")]
public sealed class PerpetualMargin(PerpetualMargin.Parameters p) : Component, IPositionHolder, IDepthClaimant
{
    private const int KeeperDraw = 0;
    private const double FundingPeriodsPerYear = 1095;

    /// <summary>Lower bound of a liquidation order's limit price, as a share of the venue's spot price.</summary>
    private const double MinLimitRatio = 0.01;

    /// <summary>Lower bound of the venue's spot price where it is a divisor.</summary>
    private const double MinSpot = 1e-12;

    /// <summary>Share of a position below which the part that the venue did not absorb is a rounding error.</summary>
    private const double NegligibleShare = 1e-9;

    /// <summary>
    /// The size below which a cohort is left alone. Repeated partial liquidations would otherwise shrink it to
    /// subnormal numbers, on which arithmetic is many times slower.
    /// </summary>
    private const double NegligibleTokens = 1e-15;

    private readonly OpeningBook _book = new(p);
    private readonly double _maintenanceRate = p.InitialMargin * p.MaintenanceFraction;

    /// <summary>Margin mode, which determines how much of a trader's money backs a position.</summary>
    public enum MarginMode
    {
        /// <summary>Only the margin allocated to the position. The trader can add more after a margin call.</summary>
        Isolated,

        /// <summary>The trader's whole balance at the exchange.</summary>
        Cross,
    }

    /// <summary>Defaults follow a large dYdX v4 market where dYdX defines a value.</summary>
    public sealed record Parameters : IDataDependentParameters, IConstrainedParameters
    {
        /// <summary>
        /// File of real positions that replace the generated cohorts, as in <c>{file: positions.csv, market: ETH}</c>.
        /// </summary>
        public PerpetualBook? Positions { get; init; }

        /// <summary>
        /// Whether traders have adapted to initialMargin before the start, so that every position meets it. If false,
        /// the positions stay as they are when the margin parameters change.
        /// </summary>
        public bool TradersAdapt { get; init; }

        /// <summary>
        /// Initial margin under which the generated positions were opened. The default, none, stands for
        /// initialMargin under current, or else in the scenario. It is not used if tradersAdapt is true.
        /// </summary>
        [Bounds(0.0005, 1, AllowsNone = true), DefaultsToBaseValue("initialMargin")]
        public Quantity<Fraction> BookInitialMargin { get; init; } = new(Quantity.None);

        /// <summary>Margin mode, which determines how much of a trader's money backs a position.</summary>
        public MarginMode MarginMode { get; init; }

        /// <summary>Number of cohorts of identical positions on each side.</summary>
        [NumericalSetting]
        [Bounds(2, 32, IsInteger = true)] public Quantity<Count> Cohorts { get; init; } = new(16);

        /// <summary>Initial value of all long positions, which equals that of all short positions.</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> OpenInterest { get; init; } = new(500e6);

        /// <summary>
        /// Median leverage that traders choose, weighted by open interest. With the default leverageSpread, a fall of
        /// 16 % liquidates about a tenth of the longs, as on 10 October 2025 (19.1bn of 217bn USD). That is a mean over
        /// all exchanges and contracts. A single contract can have several times as much, so its range is wide.
        /// </summary>
        [Sourced("Liquidations of 10 October 2025", IsEstimate = true)]
        [Plausible(1, 5)]
        [Bounds(0.01, 1000)] public Quantity<Number> Leverage { get; init; } = new(1.5);

        /// <summary>
        /// Standard deviation of the logarithm of traders' leverage, calibrated together with leverage.
        /// </summary>
        [Sourced("Liquidations of 10 October 2025", IsEstimate = true)]
        [Bounds(0, 2)] public Quantity<Number> LeverageSpread { get; init; } = new(1.1);

        /// <summary>
        /// Margin required to open a position, as a share of its value. Its inverse is the maximum leverage (dYdX 2 to
        /// 20 %, Hyperliquid 2.5 to 33 %).
        /// </summary>
        [RiskTerm(Looser.Lower, BookTerm.LiquidationThreshold, UsedIf = nameof(TradersAdapt))]
        [Bounds(0.0005, 1)] public Quantity<Fraction> InitialMargin { get; init; } = new(0.05);

        /// <summary>Share of the initial margin below which a position is liquidated (dYdX 60 %, small tokens 50 %;
        /// Hyperliquid 50 %).</summary>
        [Sourced("dYdX")] [RiskTerm(Looser.Neither)]
        [Bounds(0.01, 0.99)] public Quantity<Fraction> MaintenanceFraction { get; init; } = new(0.6);

        /// <summary>
        /// Maximum liquidation fee as a share of the liquidated value. It goes to the insurance fund (dYdX 1.5 %).
        /// </summary>
        [Sourced("dYdX")]
        [Bounds(0, 0.1)] public Quantity<Fraction> LiquidationFee { get; init; } = new(0.015);

        /// <summary>Maximum share of a position that is closed per block (dYdX 10 %).</summary>
        [Sourced("dYdX")] [RiskTerm(Looser.Neither)]
        [Bounds(0.001, 1)] public Quantity<Fraction> ClosePerBlock { get; init; } = new(0.1);

        /// <summary>
        /// Multiple of the maintenance margin that a partial liquidation restores. A large value closes almost the
        /// whole position (assumed).
        /// </summary>
        [Bounds(1.01, 100)] public Quantity<Number> RestoredMargin { get; init; } = new(1.2);

        /// <summary>
        /// Maximum discount at which a bankrupt position may be sold, as a multiple of the maintenance margin rate
        /// (dYdX 1.5).
        /// </summary>
        [Sourced("dYdX")]
        [Bounds(0.05, 10)] public Quantity<Number> FillSpread { get; init; } = new(1.5);

        /// <summary>Initial balance of the insurance fund.</summary>
        [RiskTerm(Looser.Lower)]
        [Bounds(0, 1e12)] public Quantity<Usd> InitialInsuranceFund { get; init; } = new(0);

        /// <summary>The vault that takes over positions which the venue cannot absorb.</summary>
        public BackstopVaultParameters Backstop { get; init; } = new();

        /// <summary>
        /// Funding rate that longs pay shorts when the contract trades at the mark price (1.25e-5 per hour).
        /// </summary>
        [Bounds(0, 5)] public Quantity<PerYear> FundingInterest { get; init; } = new(0.1095);

        /// <summary>Maximum absolute funding rate (0.4 % per hour).</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0, 10_000)] public Quantity<PerYear> FundingCap { get; init; } = new(35);

        /// <summary>
        /// Multiple of the maintenance margin below which traders receive a margin call (exchanges warn at a margin
        /// ratio of 80 %, unverified).
        /// </summary>
        [Bounds(1, 5)] public Quantity<Number> MarginCallRatio { get; init; } = new(1.25);

        /// <summary>
        /// Probability that a cohort with isolated margin responds to margin calls, drawn once per path (assumed).
        /// With a file of positions, it applies to every row and the default is 0.
        /// </summary>
        [DisplayName("share of traders who react")]
        [Plausible(0, 0.6)]
        [Bounds(0, 1)] public Quantity<Fraction> ResponsiveShare { get; init; } = new(0.3);

        /// <summary>Traders' free collateral at the exchange, as a share of their margin (assumed).</summary>
        [Bounds(0, 10)] public Quantity<Fraction> FreeCollateralShare { get; init; } = new(0.5);

        /// <summary>Mean time until a responsive cohort meets a margin call (assumed).</summary>
        [DelaysNoLosses]
        [Bounds(0, 604_800)] public Quantity<Second> ReactionDelay { get; init; } = new(600);

        /// <summary>
        /// Value of a single position. Each liquidated position costs one transaction's gas (assumed). With a file of
        /// positions, the default is their mean value.
        /// </summary>
        [Bounds(100, 1e9)] public Quantity<Usd> PositionSize { get; init; } = new(20_000);

        /// <summary>Validity check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        public Keepers.Parameters Keepers { get; init; } =
            new() { KeeperLatency = new(2), LiquidationGas = new(500_000) };

        /// <summary>Number of long cohorts.</summary>
        internal int LongRows => Positions?.Positions.Count(position => position.Size > 0) ?? (int)Cohorts;

        /// <summary>Number of long and short cohorts.</summary>
        internal int Rows => Positions?.Positions.Count ?? 2 * (int)Cohorts;

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings()
        {
            if (!TradersAdapt && !BookInitialMargin.IsNone && InitialMargin < BookInitialMargin)
            {
                yield return ("initialMargin", "initialMargin allows more leverage than when the positions were "
                    + "opened, but new positions are not simulated, so the change looks safer than it is in the long "
                    + "run; set 'tradersAdapt: true' to let traders use that leverage");
            }
        }

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            string[] generated =
                ["cohorts", "openInterest", "leverage", "leverageSpread", "marginMode", "bookInitialMargin"];
            Array.ForEach(generated, name => changes.Exclude(name, "the positions and their margin come from a file"));
            var longs = Positions!.GetOpenInterest(isLong: true);
            var shorts = Positions.GetOpenInterest(isLong: false);
            var meanValue = (longs + shorts) / Positions.Positions.Sum(position => (double)position.Count);
            changes.SetDefault("positionSize", Math.Clamp(meanValue, 100, 1e9));
            changes.SetDefault("responsiveShare", 0);
        }
    }

    /// <summary>The state of the liquidations in one pass over the positions.</summary>
    private ref struct Pass
    {
        /// <summary>Change in each cohort's equity that the fills of this tick's earlier orders will cause.</summary>
        public Span<Vec> EquityChanges;

        /// <summary>Change in the insurance fund that these fills will cause.</summary>
        public Vec FundChange;

        /// <summary>Money in the fund and the vault that no order will need.</summary>
        public Vec FreeFunds;

        /// <summary>Paths on which the pass takes place.</summary>
        public Mask IsActive;

        /// <summary>Paths on which keepers act.</summary>
        public Mask CanAct;

        /// <summary>Largest share of a position that may be closed.</summary>
        public Vec MaxShare;

        /// <summary>Number of times that the orders can take the venue's depth.</summary>
        public Vec Slices;

        /// <summary>Tokens that were ordered or deleveraged.</summary>
        public Vec Closed;

        /// <summary>Market value of the liquidatable positions that remain open.</summary>
        public Vec Late;
    }

    public Keepers Keepers { get; } = new(p.Keepers, "gateway.delay");

    public Accounts Accounts { get; } = new(p.LongRows, p.Rows - p.LongRows);

    public BackstopVault Backstop { get; } = new(p.Backstop, p.InitialMargin * p.MaintenanceFraction);

    /// <summary>Sell orders that close long positions.</summary>
    [FeedbackLoop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>Buy orders that close short positions.</summary>
    [FeedbackLoop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Usd> Purchases { get; } = new("router");

    /// <summary>Claims of these orders on the venue's depth.</summary>
    public VenueClaims VenueClaims { get; } = new("router");

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    public MarginCalls MarginCalls { get; } = new(
        p.Rows, p.InitialMargin * p.MaintenanceFraction, p.InitialMargin * p.MaintenanceFraction * p.MarginCallRatio,
        p.InitialMargin);

    /// <summary>Share of the insurance fund that is permanently lost to an external event, such as theft.</summary>
    public Lane<Fraction> ReserveLoss { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Share of the fund lost to external events before this tick.</summary>
    public Lane<Fraction> ReserveLost { get; } = Lane.State<Fraction>();

    /// <summary>Size of the liquidation orders whose fill price is not known yet.</summary>
    public Lane<Token> InFlight { get; } = Lane.State<Token>();

    /// <summary>Gas paid for liquidations plus the fund's external losses in this tick.</summary>
    [Outflow("usd")] public Lane<Usd> Outflow { get; } = Lane.State<Usd>();

    /// <summary>Margin that traders have posted so far, per dollar of initial positions.</summary>
    [Bounds(0)] public Lane<Fraction> MarginPerNotional { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>
    /// Total capital per dollar of initial positions: traders' margin plus the initial insurance fund and backstop
    /// vault.
    /// </summary>
    [Bounds(0)] public Lane<Fraction> CapitalPerNotional { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>
    /// Value of the positions that are below their maintenance margin at the start, before any price move.
    /// </summary>
    [Bounds(0)] public Lane<Usd> LiquidatableAtStart { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Value of long and short positions that were liquidated on the venue, at their fill prices, or taken over by the
    /// backstop vault, at the market price.
    /// </summary>
    [Loss(CountsAsLoss = false)] [Bounds(0)] [CreditLoss]
    public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Market value of positions below their maintenance margin that were not closed in the tick.</summary>
    [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> LateLiquidations { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Balance of the insurance fund.</summary>
    [PaidFrom("insuranceFund", "backstopLoss", "adlLoss", "socialisedLoss", "unpaidLoss")]
    [Reserve] [Balance("usd")] [Bounds(0)] [CreditLoss]
    public Lane<Usd> InsuranceFund { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Time during which the insurance fund holds at most 1 % of its initial balance.</summary>
    [Bounds(0)] public Lane<Second> FundEmptyTime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>Funding rate that longs pay shorts.</summary>
    public Lane<PerYear> FundingRate { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) =>
        Math.Max(_book.LongInterest, _book.ShortInterest);

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() =>
        StartingPrices.Check(Accounts.OraclePrice.Span[0], Accounts.Valuation.NamedMarketPrice.Span[0], p.Positions);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [LiquidationTicks.GetMarginLimit(blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) =>
        Math.Max(LiquidationTicks.CascadeTime, 4 * blockSeconds / p.ClosePerBlock);

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current)
    {
        var present = (PerpetualMargin)current;
        var accounts = present.Accounts;
        var price = Accounts.OraclePrice[0] * (accounts.MarketPrice(0) / Accounts.MarketPrice(0));
        var ratio = (price / accounts.OraclePrice[0])[0];
        var liquidatable = 0.0;
        for (var row = 0; row < accounts.Rows; row++)
        {
            var (value, equity, _) = present._book[row];
            var gain = (accounts.IsLong(row) ? value : -value) * (ratio - 1);
            var wasHealthy = equity >= present._maintenanceRate * value;
            liquidatable += wasHealthy && equity + gain < _maintenanceRate * value * ratio ? value : 0;
        }

        return (liquidatable, present._book.Notional);
    }

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i)
    {
        PriceCheck.Update(tick, i);
        Backstop.Begin(tick);
        VenueClaims.Set(GetTokensToClose(isLong: true, i), GetTokensToClose(isLong: false, i) * Sales.Spot[i], i);
    }

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => VenueClaims.Set(Sales.Order[i], Purchases.Order[i], i);

    protected override void Start(in Tick tick, int i)
    {
        var isCross = p.MarginMode == MarginMode.Cross;
        for (var row = 0; row < Accounts.Rows; row++)
        {
            var (value, equity, entryRatio) = _book[row];
            Accounts.Open(row, value, equity, i, entryRatio);
            var isResponsive = tick.PathUniform(row, i) < (isCross ? 0 : p.ResponsiveShare);
            MarginCalls.CohortCash[row, i] = Vec.Where(isResponsive, Math.Max(equity, 0) * p.FreeCollateralShare);
        }

        var unlistedValue = _book.ShortInterest - _book.LongInterest;
        Accounts.UnlistedSize[i] = unlistedValue / Accounts.OraclePrice[i];
        Accounts.TakerBalance[i] = _book.LongInterest - _book.ShortInterest;
        InsuranceFund[i] = p.InitialInsuranceFund;
        Backstop.Start(Accounts, i);
        MarginPerNotional[i] = _book.Margin / _book.Notional;
        LiquidatableAtStart[i] = _book.Liquidatable;
    }

    protected override void BeginTick(in Tick tick) => Backstop.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        Keepers.GasUsed[i] = 0;
        Sales.Order[i] = 0;
        Purchases.Order[i] = 0;
        Liquidated[i] = 0;
        LateLiquidations[i] = 0;
        Accounts.AdlNotional[i] = 0;
        Outflow[i] = 0;
        PriceCheck.Update(tick, i);
        Accounts.ForcedClosures.Reset(i);
        Settle(i);

        // Accrue funding between longs and shorts, then apply external losses to the fund.
        var price = Accounts.OraclePrice[i];
        Vec cap = p.FundingCap;
        var premium = (Sales.Spot[i] / price - 1) * FundingPeriodsPerYear;
        FundingRate[i] = Vec.Where(PriceCheck.IsAccepted(i) & Sales.IsUp[i],
            Vec.Clamp(premium + p.FundingInterest, -cap, cap));
        Accounts.Funding[i] += price * FundingRate[i] * tick.Years;

        var lostShare = Vec.Clamp(ReserveLoss[i], ReserveLost[i], 1);
        var externalLoss = Vec.Where(lostShare > ReserveLost[i],
            InsuranceFund[i] * ((lostShare - ReserveLost[i]) / (1 - ReserveLost[i])));
        InsuranceFund[i] -= externalLoss;
        Outflow[i] += externalLoss;
        ReserveLost[i] = lostShare;

        var attempts = Keepers.GetAttempts(tick, i);
        var race = BorrowerRace.Create(tick, p.ReactionDelay, Keepers, attempts, i);
        MarginCalls.MarginAdded[i] = 0;
        var hasLateOwners = MarginCalls.MeetCalls(tick, Accounts, Keepers.IsOpen(i), race, i);
        if (Backstop.TakesPositions)
        {
            Backstop.Deleverage(Accounts, PriceCheck.IsAccepted(i) & Keepers.IsOpen(i), i);
        }

        PlaceOrders(tick, attempts, i);
        if (hasLateOwners.Any)
        {
            MarginCalls.MeetCalls(tick, Accounts, hasLateOwners, race with { IsOver = true }, i);
        }

        Keepers.EndTick(tick, i);
        PublishMeasures(tick, i);
    }

    private void PublishMeasures(in Tick tick, int i)
    {
        Accounts.PublishMeasures(_maintenanceRate, _book.LongInterest, _book.ShortInterest, i);
        Liquidated[i] += Backstop.Takeovers[i];
        MarginPerNotional[i] += MarginCalls.MarginAdded[i] * (1 / _book.Notional);
        CapitalPerNotional[i] = MarginPerNotional[i]
            + (p.InitialInsuranceFund + p.Backstop.InitialBackstop) * (1 / _book.Notional);
        if (tick.IsLast)
        {
            var netPrice = Accounts.SaleValue(Sales, i) - Accounts.Funding[i];
            Backstop.RealiseDeficit(Accounts, netPrice, share: 1, ref InsuranceFund[i], i);
            Accounts.MarkToMarket(netPrice, ref InsuranceFund[i], i);
            Accounts.PublishPeaks(InsuranceFund[i], i);
            Backstop.PublishMeasures(Accounts, netPrice, i);
        }
        else if (p.Backstop.InitialBackstop > 0)
        {
            Backstop.PublishMeasures(Accounts, Accounts.MarketPrice(i) - Accounts.Funding[i], i);
        }

        FundEmptyTime[i] = Vec.Where(InsuranceFund[i] <= 0.01 * p.InitialInsuranceFund, tick.Seconds);
    }

    /// <summary>Settles the filled part of earlier orders.</summary>
    private void Settle(int i)
    {
        if (Backstop.TakesPositions)
        {
            Backstop.Settle(Accounts, Sales, Purchases, ref InsuranceFund[i], i);
        }

        if ((InFlight[i] > 0).None)
        {
            return;
        }

        Vec loss = 0;
        Vec pending = 0;
        for (var row = 0; row < Accounts.Rows; row++)
        {
            var isLong = Accounts.IsLong(row);
            var fill = isLong ? Sales.Fill[i] : Purchases.Fill[i];
            var tokens = PerpetualLiquidation.SettleOrders(
                ref Accounts.Ordered[row, i], ref Accounts.OrderedEarlier[row, i], fill, Sales.Latency[i]);
            pending += Accounts.OrderedEarlier[row, i];
            if ((tokens > 0).Any)
            {
                loss += Fill(row, tokens, isLong ? Sales.AveragePrice[i] : Purchases.AveragePrice[i], i);
            }
        }

        InFlight[i] = pending;
        Accounts.AllocateLoss(loss, ref InsuranceFund[i], i);
    }

    /// <summary>Transfers positions to takers at a fill price and returns the loss in excess of their margin.</summary>
    private Vec Fill(int row, Vec tokens, Vec price, int i)
    {
        var size = Accounts.CohortSize[row, i];
        var funding = Accounts.Funding[i];
        var share = Vec.Min(Accounts.ShareOf(row, tokens, i), 1);
        var closed = share * size;
        var fillValue = closed * price;
        var bankruptcyValue = -(share * (Accounts.CohortBalance[row, i] - size * funding));
        var fundChange = PerpetualLiquidation.InsuranceDelta(fillValue, bankruptcyValue, p.LiquidationFee);
        Accounts.TransferToTakers(row, closed, fillValue - closed * funding, fundChange, i);
        Liquidated[i] += Vec.Abs(fillValue);

        var fee = Vec.Max(fundChange, 0);
        var gas = Vec.Min(fee, Vec.Abs(fillValue) * (1 / p.PositionSize) * Keepers.Cost(i));
        InsuranceFund[i] += fee - gas;
        Outflow[i] += gas;
        return Vec.Max(-fundChange, 0);
    }

    /// <summary>Returns the size of one side that liquidations and the backstop vault may close in this tick.</summary>
    private Vec GetTokensToClose(bool isLong, int i)
    {
        var liquidatable = Vec.Where(PriceCheck.IsAccepted(i), Accounts.GetLiquidatable(isLong, _maintenanceRate, i));
        return Vec.Where(Keepers.IsOpen(i) & Sales.IsUp[i], liquidatable + Backstop.GetTokensToUnwind(isLong, i));
    }

    /// <summary>Sends the liquidation orders and the backstop vault's orders to the venue.</summary>
    private void PlaceOrders(in Tick tick, in Attempts attempts, int i)
    {
        var recovery = Sales.GetRecovery(tick, i);
        var bidShare = VenueClaims.SaleClaim.GetShare(i);
        var askShare = VenueClaims.PurchaseClaim.GetShare(i);
        var consumedAsks = Purchases.Consumed[i] / Vec.Max(Sales.Spot[i], MinSpot);
        var sales = new SlicedSales { Consumed = Sales.Consumed[i] * bidShare };
        var purchases = new SlicedSales { Consumed = consumedAsks * askShare };
        if (Accounts.HasLiquidatable(_maintenanceRate, i).Any)
        {
            var rounds = new KeeperRounds(attempts, tick.Uniform(KeeperDraw, i));
            Liquidate(rounds, recovery.GetShareBetween(rounds), ref sales, ref purchases, i);
        }

        if (Backstop.TakesPositions)
        {
            UnwindBackstop(isLong: true, recovery.Refills, ref sales, i);
            UnwindBackstop(isLong: false, recovery.Refills, ref purchases, i);
        }

        Sales.Order[i] = sales.Total;
        Sales.Slice(tick, i, sales.Slices, bidShare);
        if ((purchases.Total > 0).Any)
        {
            var asks = Purchases.Ladder(i, stackalloc Vec[LiquidityLadder.ExtendedMemorySize], askShare);
            var slices = Vec.Max(purchases.Slices, 1);
            var cost = slices * asks.AmountIn(purchases.Total / slices) / (1 - Sales.Fee[i]);
            Purchases.Order[i] = Vec.Where(purchases.Total > 0, cost);
        }

        Purchases.Slice(tick, i, purchases.Slices, askShare);
    }

    /// <summary>Adds the backstop vault's trades, which use the depth that liquidations leave in the tick.</summary>
    private void UnwindBackstop(bool isLong, Vec refills, ref SlicedSales trades, int i)
    {
        var limitPrice = Backstop.LimitPrice(Accounts.MarketPrice(i), isSale: isLong);
        var depth = CapacityUntilPrice(limitPrice, isSale: isLong, i);
        var capacity = depth + (refills - 1) * (depth + trades.Consumed) - trades.Total;
        trades.Displacement = trades.Total / refills;
        trades.Add(Backstop.Unwind(isLong, Vec.Where(Keepers.IsOpen(i) & Sales.IsUp[i], capacity), i), refills);
    }

    /// <summary>
    /// Places liquidation orders on the paths where the price is accepted, the chain and the venue are up, and the
    /// liquidation fee covers the gas. The backstop vault needs neither the venue nor the fee.
    /// </summary>
    private void Liquidate(
        in KeeperRounds rounds, Vec refillPerRound, ref SlicedSales sales, ref SlicedSales purchases, int i)
    {
        var canAct = PriceCheck.IsAccepted(i) & Keepers.IsOpen(i) & rounds.Occur;
        var canTrade = canAct & Sales.IsUp[i] & (Keepers.Cost(i) <= p.LiquidationFee * p.PositionSize);
        var pass = new Pass { EquityChanges = stackalloc Vec[Accounts.Rows], IsActive = true, CanAct = canAct };
        pass.EquityChanges.Clear();

        // Estimate the money in the fund and the vault that pending orders will need.
        for (var row = 0; row < Accounts.Rows && (InFlight[i] > 0).Any; row++)
        {
            var owed = Vec.Max(-Accounts.Equity(row, Accounts.NetPrice(i), i), 0);
            pass.FundChange -= Accounts.ShareOf(row, Accounts.OrderedEarlier[row, i], i) * owed;
        }

        var remaining = rounds.Count;
        for (var index = 0; pass.IsActive.Any; index++)
        {
            var count = RoundPasses.GetRounds(index, remaining);
            var refilled = Vec.Where(pass.IsActive & index > 0, count * refillPerRound);
            sales.Refill(refilled);
            purchases.Refill(refilled);
            pass.FreeFunds = Vec.Max(InsuranceFund[i] + Accounts.Waterfall.Fund[i] + pass.FundChange, 0);
            pass.MaxShare = Vec.Where(canTrade, 1 - LaneMath.Pow(1 - p.ClosePerBlock, count));
            pass.Slices = Vec.Max(refilled, 1);
            pass.Closed = 0;
            pass.Late = 0;
            CloseSide(isLong: true, ref pass, ref sales, i);
            CloseSide(isLong: false, ref pass, ref purchases, i);
            LateLiquidations[i] = Vec.Select(pass.IsActive, pass.Late, LateLiquidations[i]);
            remaining -= count;
            var isRefilling = sales.Consumed + sales.Displacement + purchases.Consumed + purchases.Displacement > 0;
            pass.IsActive &= (remaining > 0) & ((pass.Closed > 0) | (canTrade & isRefilling & (pass.Late > 0)));
        }

        var tokens = sales.Total + purchases.Total;
        InFlight[i] += tokens;
        Keepers.GasUsed[i] = tokens * Accounts.MarketPrice(i) * (p.Keepers.LiquidationGas / p.PositionSize);
    }

    /// <summary>
    /// Places the liquidation orders for one side, offers the backstop vault what the venue cannot absorb, and
    /// auto-deleverages the part whose loss the funds cannot pay or that is bankrupt and too large for the vault.
    /// </summary>
    private void CloseSide(bool isLong, ref Pass pass, ref SlicedSales trades, int i)
    {
        Span<Vec> adlSizes = stackalloc Vec[Accounts.RowCount(isLong)];
        Span<Vec> orderSizes = stackalloc Vec[adlSizes.Length];
        adlSizes.Clear();
        orderSizes.Clear();
        var price = Accounts.OraclePrice[i];
        Vec orders = 0;
        for (var k = 0; k < adlSizes.Length; k++)
        {
            var row = Accounts.FirstRow(isLong) + k;
            var (held, equity) = GetRemainingPosition(pass, row, i);
            var maintenance = held * price * _maintenanceRate;
            var isLiquidatable = pass.IsActive & (equity < maintenance) & (held > NegligibleTokens);
            if (isLiquidatable.None)
            {
                continue;
            }

            var waiting = Accounts.OrderedEarlier[row, i];
            var needed = held * Vec.Min(1 - equity / (maintenance * p.RestoredMargin), 1) - waiting;
            var wanted = Vec.Where(isLiquidatable, Vec.Max(Vec.Min(needed, held * pass.MaxShare), 0));

            var loss = Vec.Where(wanted > 0, wanted / held * Vec.Max(-equity, 0));
            var uncovered = loss;
            pass.FreeFunds -= Waterfall.Pay(ref uncovered, pass.FreeFunds);
            adlSizes[k] = Vec.Where(uncovered > 0, wanted * (uncovered / loss));

            var size = isLong ? held : -held;
            var limitPrice = PerpetualLiquidation.FillablePrice(
                size, size * price, maintenance, equity, maintenance, spread: p.FillSpread);
            var capacity = (CapacityUntilPrice(limitPrice, isSale: isLong, i) - trades.Displacement) * pass.Slices;
            var ordered = Vec.Where(isLiquidatable, Vec.Max(Vec.Min(wanted - adlSizes[k], capacity - orders), 0));
            orderSizes[k] = ordered;
            orders += ordered;
            var lateTokens = Vec.Max(held - waiting - ordered - adlSizes[k], 0);
            var isUnabsorbed = isLiquidatable & pass.CanAct & (needed - ordered - adlSizes[k] > NegligibleShare * held);
            if (Backstop.TakesPositions && isUnabsorbed.Any)
            {
                // The money set aside for tokens that were not ordered can pay for their takeover.
                var setAside = Vec.Where(loss > 0, loss * ((wanted - ordered - adlSizes[k]) / wanted));
                var budget = pass.FreeFunds + Vec.Max(setAside, 0);
                var offered = Vec.Where(isUnabsorbed, lateTokens);
                lateTokens -= Backstop.TakeOver(Accounts, row, offered, ref budget, ref InsuranceFund[i], i);
                pass.FreeFunds = Vec.Min(pass.FreeFunds, budget);
                var stranded = Vec.Where(isUnabsorbed & (equity < 0), lateTokens);
                adlSizes[k] += stranded;
                lateTokens -= stranded;
            }

            Accounts.RecordOrder(row, ordered + adlSizes[k] > 0, _maintenanceRate, i);
            pass.Closed += ordered + adlSizes[k];
            pass.Late += Vec.Where(isLiquidatable, lateTokens * Accounts.MarketPrice(i));
        }

        if ((orders > 0).Any)
        {
            var fillPrice = EstimateFillPrice(Vec.Max(trades.Displacement, 0), orders / pass.Slices, isSale: isLong, i);
            RecordOrders(isLong, orderSizes, fillPrice, ref pass, i);
            trades.Add(orders, pass.Slices);
        }

        Accounts.Deleverage(isLong, adlSizes, i);
    }

    /// <summary>Returns the unsigned size and the equity of a cohort after this tick's orders so far.</summary>
    private (Vec Size, Vec Equity) GetRemainingPosition(in Pass pass, int row, int i)
    {
        var held = Vec.Abs(Accounts.CohortSize[row, i]);
        var remaining = held - Accounts.Ordered[row, i];
        var equity = Accounts.Equity(row, Accounts.NetPrice(i), i) + pass.EquityChanges[row];
        return (Vec.Where(remaining > NegligibleShare * held, remaining), equity);
    }

    /// <summary>Records the orders of a pass, and the effect of their fills on equity and the fund.</summary>
    private void RecordOrders(bool isLong, scoped ReadOnlySpan<Vec> sizes, Vec fillPrice, ref Pass pass, int i)
    {
        for (var k = 0; k < sizes.Length; k++)
        {
            var isOrdered = sizes[k] > 0;
            if (isOrdered.None)
            {
                continue;
            }

            var row = Accounts.FirstRow(isLong) + k;
            var (held, equity) = GetRemainingPosition(pass, row, i);
            var closed = isLong ? sizes[k] : -sizes[k];
            var markValue = closed * Accounts.OraclePrice[i];
            var bankruptcyValue = markValue - equity * sizes[k] / Vec.Max(held, sizes[k]);
            var fundChange = PerpetualLiquidation.InsuranceDelta(closed * fillPrice, bankruptcyValue, p.LiquidationFee);
            pass.EquityChanges[row] += Vec.Where(isOrdered, closed * fillPrice - markValue - fundChange);
            pass.FundChange += Vec.Where(isOrdered, fundChange);
            Accounts.Ordered[row, i] += sizes[k];
        }
    }

    /// <summary>Returns the average price of a slice that follows tokens which the venue has not replaced.</summary>
    private Vec EstimateFillPrice(Vec displacement, Vec tokens, bool isSale, int i)
    {
        var feeFactor = 1 - Sales.Fee[i];
        Span<Vec> memory = stackalloc Vec[LiquidityLadder.ExtendedMemorySize];
        var ladder = GetLadder(isSale, memory, i);
        var total = displacement + tokens;
        var value = isSale
            ? ladder.AmountOut(feeFactor * total) - ladder.AmountOut(feeFactor * displacement)
            : (ladder.AmountIn(total) - ladder.AmountIn(displacement)) / feeFactor;

        // The ladder gives no price for a slice that is too small to represent or too large for the venue.
        var worstPrice = Sales.Spot[i] * (isSale ? MinLimitRatio : 1 / MinLimitRatio);
        var price = value / tokens;
        return Vec.Select((price > 0) & (price < double.PositiveInfinity), price, worstPrice);
    }

    /// <summary>
    /// Returns the tokens that can be sold or bought on the venue before its price reaches the limit. The result is
    /// negative while the price is beyond the limit.
    /// </summary>
    private Vec CapacityUntilPrice(Vec limitPrice, bool isSale, int i)
    {
        var price = Vec.Max(limitPrice, MinLimitRatio * Sales.Spot[i]);
        Span<Vec> memory = stackalloc Vec[LiquidityLadder.ExtendedMemorySize];
        var ladder = GetLadder(isSale, memory, i);
        var input = ladder.InputUntilPrice(price);
        var spot = Vec.Max(Sales.Spot[i], MinSpot);
        var root = Vec.Sqrt(isSale ? spot / price : price / spot);
        var reserve = Sales.EquivalentReserve(i, LiquidityLadder.OnePercentIndex) * VenueClaims.GetShare(isSale, i);
        var excess = reserve * Vec.Where(root < 1, 1 - root);
        return (isSale ? input / (1 - Sales.Fee[i]) : ladder.AmountOut(input)) - excess;
    }

    /// <summary>Returns the ladder of the exchange's share of the depth on one side of the venue.</summary>
    private LiquidityLadder GetLadder(bool isSale, Span<Vec> memory, int i) => isSale
        ? Sales.Ladder(i, memory, VenueClaims.SaleClaim.GetShare(i))
        : Purchases.Ladder(i, memory, VenueClaims.PurchaseClaim.GetShare(i));
}
