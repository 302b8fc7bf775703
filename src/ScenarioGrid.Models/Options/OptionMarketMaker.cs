using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Options;

/// <summary>Market makers that quote a list of options with a spread and a limited size.</summary>
/// <remarks>
/// <para>
/// P is the price of the underlying and dt the tick length. The cost is per token bought or sold, in addition to the
/// mark price:
/// </para>
/// <code>
/// cost          = fee * P + spread * implied volatility * vega
/// full size     = quoteSize / (P * max(volatility multiplier, 1))
/// next offered  = offered + (full size - offered) * (1 - exp(-dt / refillTime)) - |orders|
/// </code>
/// <para>
/// Shocks to the market raise the volatility, so in a crisis options cost more to trade and smaller sizes are offered.
/// Expired options are settled and relisted around the current price. Outputs for the listed options have one row per
/// contract. The market makers never default. Source: Derive for the fee. The other values are assumed, not calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   surface: {kind: volatility-surface, market: eth}
///   desk: {kind: option-market-maker, market: eth, surface: surface,
///     spread: 1.5 %, quoteSize: 2M USD}
/// </code></example>
[Component("option-market-maker", Family.Options)]
[SameInstance("surface/market", "market")]
[Slot(
    "market",
    "Market of the options' underlying asset. Quotes follow its price without delay, and a volatility shock "
    + "shrinks their size. The market maker's own hedges do not move it.")]
[Slot(
    "surface",
    "Implied volatilities at which options are valued. The market maker does not trade while the surface is "
    + "paused or its chain is halted, so nobody buys options at stale volatilities.")]
[MainParameters(
    "spread", "quoteSize", "refillTime", "fee", "tenor", "expiries", "strikes", "strikeSpacing", "rollTime")]
[MainMeasures("traded")]
public sealed class OptionMarketMaker(OptionMarketMaker.Parameters p) : QuotingComponent
{
    private double _refillShare;

    public sealed record Parameters
    {
        /// <summary>Listed options.</summary>
        public OptionBookParameters Book { get; init; } = new()
        {
            Expiries = new(2), Strikes = new(4), Tenor = new(14 * 86_400), StrikeSpacing = new(0.1),
        };

        /// <summary>
        /// Market makers' spread around the mark, as a share of the implied volatility (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> Spread { get; init; } = new(0.015);

        /// <summary>Trading fee as a share of the notional value (Derive: 3 basis points).</summary>
        [Sourced("Derive")]
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0003);

        /// <summary>Notional value quoted for each contract (assumed, not calibrated).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> QuoteSize { get; init; } = new(2e6);

        /// <summary>Mean time that market makers need to replenish a quote (assumed, not calibrated).</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> RefillTime { get; init; } = new(3600);
    }

    /// <summary>Listed options and the volatility smile used to price them.</summary>
    public OptionBook Book { get; } = new(p.Book);

    /// <summary>Price of the underlying.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Volatility multiplier applied by shocks.</summary>
    public Lane<Number> MarketStress { get; } = Lane.Input<Number>("market.volatilityStress");

    /// <summary>Pause switch. While it is on, trading stops.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Amount of each contract bought by customers. A negative value is a sale.</summary>
    public Lane<Token> Orders { get; } = Lane.Inbox<Token>(p.Book.Contracts);

    /// <summary>True while the surface publishes new volatilities.</summary>
    public FlagLane SurfaceIsOperating { get; } = FlagLane.Input("surface.isOperating", fallback: true);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>True while the market makers trade.</summary>
    public FlagLane IsUp { get; } = FlagLane.Output(true);

    /// <summary>Value of each contract.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Mark { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>Delta of each contract.</summary>
    [Bounds(-1, 1)] public Lane<Number> Delta { get; } = Lane.Output<Number>(rows: p.Book.Contracts);

    /// <summary>Gamma of each contract multiplied by the price: the change in delta per 100 % price move.</summary>
    [Bounds(0)] public Lane<Number> RelativeGamma { get; } = Lane.Output<Number>(rows: p.Book.Contracts);

    /// <summary>Vega of each contract: the change in value per unit of volatility.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Vega { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>Cost of trading each contract, in addition to its mark price.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Cost { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>Size currently quoted for each contract.</summary>
    [Bounds(0)] public Lane<Token> Offered { get; } = Lane.Output<Token>(rows: p.Book.Contracts);

    /// <summary>True for a contract that expired and was relisted in this tick.</summary>
    public FlagLane HasExpired { get; } = FlagLane.Output(rows: p.Book.Contracts);

    /// <summary>Settlement value of each contract at its latest expiry.</summary>
    [Bounds(0)] public Lane<UsdPerToken> SettlementValue { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>Notional value of the options traded.</summary>
    [DisplayName("options traded")]
    [Bounds(0)] public Lane<Usd> Traded { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => [Book.TickLimit];

    protected override void Start(in Tick tick, int i)
    {
        Book.Open(tick, i, MarketPrice[i]);
        for (var contract = 0; contract < Book.Contracts; contract++)
        {
            Publish(i, contract);
            Offered[contract, i] = FullQuoteSize(i);
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        Book.Begin(tick);
        _refillShare = -LaneMath.Expm1(-tick.Seconds / p.RefillTime);
    }

    protected override void Quote(in Tick tick, int i)
    {
        IsUp[i] = !Halted.IsOn(i) & SurfaceIsOperating[i];
        Condition.IsOperating[i] = IsUp[i];
        for (var expiry = 0; expiry < Book.Expiries; expiry++)
        {
            if (Book.Ends(expiry))
            {
                Book.Settle(i, expiry, MarketPrice[i]);
                RecordSettlement(i, expiry);
                Book.List(i, expiry, MarketPrice[i]);
            }

            Book.Value(i, expiry, MarketPrice[i]);
        }

        for (var contract = 0; contract < Book.Contracts; contract++)
        {
            HasExpired[contract, i] = Book.Ends(Book.ExpiryOf(contract));
            Offered[contract, i] += (FullQuoteSize(i) - Offered[contract, i]) * _refillShare;
            Publish(i, contract);
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        Traded[i] = 0;
        for (var contract = 0; contract < Book.Contracts; contract++)
        {
            var tradedSize = Vec.Abs(Orders[contract, i]);
            Traded[i] += tradedSize * MarketPrice[i];
            Offered[contract, i] = Vec.Max(Offered[contract, i] - tradedSize, 0);
        }
    }

    private void RecordSettlement(int i, int expiry)
    {
        for (var contract = expiry * Book.Strikes; contract < (expiry + 1) * Book.Strikes; contract++)
        {
            SettlementValue[contract, i] = Book.Mark[contract, i];
        }
    }

    private Vec FullQuoteSize(int i) => p.QuoteSize / (MarketPrice[i] * Vec.Max(MarketStress[i], 1));

    private void Publish(int i, int contract)
    {
        var stdDev = Book.StdDev[contract, i];
        var density = Gaussian.Density(Book.LogMoneyness[contract, i] / stdDev + 0.5 * stdDev);
        var price = MarketPrice[i];
        Mark[contract, i] = Vec.Max(Book.Mark[contract, i], 0);
        Delta[contract, i] = Book.Delta[contract, i];
        RelativeGamma[contract, i] = density / stdDev;
        Vega[contract, i] = price * density * Math.Sqrt(Book.YearsToExpiry(Book.ExpiryOf(contract)));
        Cost[contract, i] = price * (p.Fee + p.Spread * stdDev * density);
    }
}
