using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Options;

/// <summary>Market makers that quote a list of options with a spread and a limited size.</summary>
/// <remarks>
/// <code>
/// cost     = fee P + spread volatility vega          per token bought or sold, in addition to the mark price
/// offered' = offered + (size / (P stress) - offered) (1 - exp(-h / refillTime)) - |orders|
/// </code>
/// <para>
/// Volatility and stress come from the market, so in a crisis options cost more to trade and smaller sizes are offered.
/// Expired options are settled and relisted around the current price. Outputs for the listed options have one row per
/// contract. The market makers never default. Source: Derive for the fee. The other values are assumed, not calibrated.
/// </para>
/// </remarks>
[Component("option-market-maker", Family.Options)]
[SameInstance("surface/market", "market")]
public sealed class OptionMarketMaker(OptionMarketMaker.Parameters p) : Component
{
    private double _refill;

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
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0003);

        /// <summary>Notional value quoted for each contract (assumed, not calibrated).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> QuoteSize { get; init; } = new(2e6);

        /// <summary>Mean time that market makers need to replenish a quote (assumed, not calibrated).</summary>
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

    protected override void Start(in Tick tick, int i)
    {
        Book.Open(tick, i, MarketPrice[i]);
        for (var c = 0; c < Book.Contracts; c++)
        {
            Quote(i, c);
            Offered[c, i] = FullQuoteSize(i);
        }
    }

    protected override void BeginTick(in Tick tick)
    {
        Book.Begin(tick);
        _refill = -LaneMath.Expm1(-tick.Seconds / p.RefillTime);
    }

    protected override void Step(in Tick tick, int i)
    {
        IsUp[i] = !Halted.IsOn(i);
        Traded[i] = 0;
        for (var e = 0; e < Book.Expiries; e++)
        {
            if (Book.Ends(e))
            {
                Book.Settle(i, e, MarketPrice[i]);
                RecordSettlement(i, e);
                Book.List(i, e, MarketPrice[i]);
            }

            Book.Value(i, e, MarketPrice[i]);
        }

        for (var c = 0; c < Book.Contracts; c++)
        {
            HasExpired[c, i] = Book.Ends(Book.ExpiryOf(c));
            var taken = Vec.Abs(Orders[c, i]);
            Traded[i] += taken * MarketPrice[i];
            Offered[c, i] = Vec.Max(Offered[c, i] + (FullQuoteSize(i) - Offered[c, i]) * _refill - taken, 0);
            Quote(i, c);
        }
    }

    private void RecordSettlement(int i, int expiry)
    {
        for (var c = expiry * Book.Strikes; c < (expiry + 1) * Book.Strikes; c++)
        {
            SettlementValue[c, i] = Book.Mark[c, i];
        }
    }

    private Vec FullQuoteSize(int i) => p.QuoteSize / (MarketPrice[i] * Vec.Max(MarketStress[i], 1));

    private void Quote(int i, int c)
    {
        var stdDev = Book.StdDev[c, i];
        var density = Gaussian.Density(Book.LogMoneyness[c, i] / stdDev + 0.5 * stdDev);
        var price = MarketPrice[i];
        Mark[c, i] = Vec.Max(Book.Mark[c, i], 0);
        Delta[c, i] = Book.Delta[c, i];
        RelativeGamma[c, i] = density / stdDev;
        Vega[c, i] = price * density * Math.Sqrt(Book.YearsToExpiry(Book.ExpiryOf(c)));
        Cost[c, i] = price * (p.Fee + p.Spread * stdDev * density);
    }
}
