using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Consistency;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Margin;

/// <summary>
/// Clearing house for leveraged perpetual futures, with margin calls, liquidations, an insurance fund, a backstop
/// vault, auto-deleveraging and socialised losses.
/// </summary>
/// <remarks>
/// <para>
/// A cohort of accounts has the dollar balance Q and positions of signed size s. P is a position's mark (oracle) price,
/// F the cumulative funding paid per long token, and f the maintenance margin rate. That is initialMargin *
/// maintenanceFraction, or the mean over the position's tiers at the start. Z takes equally spaced quantiles of the
/// standard normal distribution, one per cohort:
/// </para>
/// <code>
/// initial leverage    clamp(leverage * exp(leverageSpread * Z), 1, 1 / bookInitialMargin), without a file
/// equity              E = Q + sum of s * (P - F)
/// maintenance margin  M = sum of f * |s| * P
/// margin call if      E &lt; marginCallRatio * M
/// margin added        max(initial margin - E, 0), with isolated margin only
/// liquidated if       E &lt; M
/// closed in a round   the share 1 - E / (restoredMargin * M) of every position, at most closePerBlock
/// maximum slippage    fillSpread * f * clamp(1 - E / M, 0, 1), as a share of P
/// funding per year    P * clamp(1095 * (venue price / P - 1) + fundingInterest, -fundingCap, fundingCap)
/// </code>
/// <para>
/// The factor 1095 is the number of eight-hour funding periods in a year. At the bankruptcy price, a position has
/// lost its share of E, which is that of M. A better fill pays at most liquidationFee to the insurance fund. A worse
/// fill's loss falls on the fund, the backstop vault, profitable traders (pro rata) and the counterparties of the
/// fills, in that order.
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
[Slot("oracle", "Oracle by which the contracts value the underlying asset.")]
[Slot("router", "Venue or router at which liquidated positions are closed.")]
[MultiAsset(typeof(MultiMarketPerpetualMargin))]
public sealed class PerpetualMargin : ClearingHouse
{
    private readonly MarginBook? _positions;

    /// <summary>Creates an exchange with one oracle and one venue.</summary>
    public PerpetualMargin(Parameters p)
        : this(p, new PerpetualMarket(p, factor: null))
    {
    }

    private PerpetualMargin(Parameters p, PerpetualMarket market)
        : base(p, [market])
    {
        _positions = p.Positions;
        PerpetualMarket = market;
    }

    /// <summary>Margin mode, which determines how much of a trader's money backs a position.</summary>
    public enum MarginMode
    {
        /// <summary>Only the margin allocated to the position. The trader can add more after a margin call.</summary>
        Isolated,

        /// <summary>The trader's whole balance at the exchange.</summary>
        Cross,
    }

    /// <summary>Defaults follow a large dYdX v4 market where dYdX defines a value.</summary>
    public sealed record Parameters : IDataDependentParameters, IConstrainedParameters, IExactFigures
    {
        private const int MaxListedFactors = 12;

        /// <summary>
        /// File of real accounts that replace the generated cohorts, with the margin tiers of their markets, as in
        /// <c>{file: positions.csv, assets: markets.csv}</c>.
        /// </summary>
        public MarginBook? Positions { get; init; }

        /// <summary>
        /// Whether traders have adapted to initialMargin before the start, so that they use a lower one and meet a
        /// higher one. If false, the positions stay as they are when the margin parameters change.
        /// </summary>
        public bool TradersAdapt { get; init; }

        /// <summary>
        /// Initial margin under which the positions were opened. The default, none, stands for initialMargin under
        /// current, or else in the scenario. Generated positions do not use it if tradersAdapt is true.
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

        /// <summary>The terms of the markets that the campaign names.</summary>
        public AddedParameters MarketSettings { get; init; } = AddedParameters.None;

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (Positions is not { HasTiers: true } book)
            {
                return [];
            }

            var factors = book.FindActiveMarkets().Select(market => book.Markets[market].Factor).Distinct().ToList();
            var listed = string.Join(", ", factors.Take(MaxListedFactors));
            return book.Pricing is null && factors.Count > 1
                ? [("oracle", $"the markets follow the price factors {listed}; replace oracle and router by the maps "
                    + "oracles and routers, with one entry for each factor")]
                : MarketTerms.Check(book, MarketSettings);
        }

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
            string[] generated = ["cohorts", "openInterest", "leverage", "leverageSpread", "marginMode"];
            Array.ForEach(generated, name => changes.Exclude(name, "the positions and their margin come from a file"));
            var meanValue = Positions!.Accounts.SelectMany(account => account.Positions).Average(Positions.GetValue);
            changes.SetDefault("positionSize", Math.Clamp(meanValue, 100, 1e9));
            changes.SetDefault("responsiveShare", 0);
            if (Positions.HasTiers)
            {
                const string Reason = "the file of markets states the margins; set assets.MARKET.initialMargin instead";
                string[] flat = ["initialMargin", "maintenanceFraction", "bookInitialMargin"];
                Array.ForEach(flat, name => changes.Exclude(name, Reason));
                MarketTerms.Add(Positions, changes);
            }
        }

        /// <inheritdoc/>
        public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
            Positions is { HasTiers: true } book ? MarketTerms.ListFigures(book, this) : [];
    }

    public PerpetualMarket PerpetualMarket { get; }

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart() => StartingPrices.Check(
        PerpetualMarket.OraclePrice.Span[0], PerpetualMarket.Valuation.NamedMarketPrice.Span[0], _positions);
}
