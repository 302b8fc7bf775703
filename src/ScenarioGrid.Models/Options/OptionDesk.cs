using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Options;

/// <summary>Makers who quote a list of options, at a spread, and for so much at a time.</summary>
/// <remarks>
/// <code>
/// cost     = fee P + spread volatility vega          of a token's worth, bought or sold, beside its mark
/// offered' = offered + (size / (P stress) - offered) (1 - exp(-h / refillTime)) - |orders|
/// </code>
/// <para>Volatility and stress are those of the market: in a crisis options cost more to trade, and fewer are offered.
/// What ends is paid out, and listed anew around the price. Every lane of the list has one row for each contract.
/// Makers are always good for what they sold. Source: fee of Derive; the rest own assumption.</para>
/// </remarks>
[Component("option-desk", Family.Options)]
[SameInstance("surface/market", "market")]
public sealed class OptionDesk(OptionDesk.Parameters p) : Component
{
    private double _refill;

    public sealed record Parameters
    {
        /// <summary>What is listed.</summary>
        public OptionBookParameters Book { get; init; } = new()
        {
            Expiries = new(2), Strikes = new(4), Tenor = new(14 * 86_400), StrikeSpacing = new(0.1),
        };

        /// <summary>What makers ask beside the mark, in volatility over the volatility (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Spread { get; init; } = new(0.015);

        /// <summary>Fee of a trade, of the value of the underlying (Derive: 3 basis points).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0003);

        /// <summary>Value of the underlying for which each contract is quoted (own assumption).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> QuoteSize { get; init; } = new(2e6);

        /// <summary>Mean time until makers offer anew what was taken (own assumption).</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> RefillTime { get; init; } = new(3600);
    }

    /// <summary>What is listed, and the smile that it is priced by.</summary>
    public OptionBook Book { get; } = new(p.Book);

    /// <summary>Price of the underlying.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Multiple of the volatility by shocks.</summary>
    public Lane<Number> MarketStress { get; } = Lane.Input<Number>("market.volatilityStress");

    /// <summary>From 0.5 on nobody trades.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>What was bought of each contract, or sold where it is below 0.</summary>
    public Lane<Token> Orders { get; } = Lane.Inbox<Token>(p.Book.Contracts);

    /// <summary>1 while it trades.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsUp { get; } = Lane.Output<Fraction>(1);

    /// <summary>Value of each contract.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Mark { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>Tokens that hedge each contract.</summary>
    [Bounds(-1, 1)] public Lane<Number> Delta { get; } = Lane.Output<Number>(rows: p.Book.Contracts);

    /// <summary>Change of that by a move of 100 %.</summary>
    [Bounds(0)] public Lane<Number> Bend { get; } = Lane.Output<Number>(rows: p.Book.Contracts);

    /// <summary>Change of the value of each contract by a volatility that is higher by 1.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Vega { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>What a trade costs beside the mark.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Cost { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>What makers trade of each contract at once.</summary>
    [Bounds(0)] public Lane<Token> Offered { get; } = Lane.Output<Token>(rows: p.Book.Contracts);

    /// <summary>1 for a contract that has just ended, and is listed anew.</summary>
    [Bounds(0, 1)] public Lane<Fraction> HasEnded { get; } = Lane.Output<Fraction>(rows: p.Book.Contracts);

    /// <summary>What it paid then.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Paid { get; } = Lane.Output<UsdPerToken>(rows: p.Book.Contracts);

    /// <summary>Value of the underlying of what was traded.</summary>
    [Called("options traded")]
    [Bounds(0)] public Lane<Usd> Traded { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i)
    {
        Book.Open(tick, i, MarketPrice[i]);
        for (var c = 0; c < Book.Contracts; c++)
        {
            Quote(i, c);
            Offered[c, i] = Full(i);
        }
    }

    protected override void Begin(in Tick tick)
    {
        Book.Begin(tick);
        _refill = -LaneMath.Expm1(-tick.Seconds / p.RefillTime);
    }

    protected override void Step(in Tick tick, int i)
    {
        IsUp[i] = (Halted[i] < 0.5).AsOne();
        Traded[i] = 0;
        for (var e = 0; e < Book.Expiries; e++)
        {
            if (Book.Ends(e))
            {
                Book.Settle(i, e, MarketPrice[i]);
                End(i, e);
                Book.List(i, e, MarketPrice[i]);
            }

            Book.Value(i, e, MarketPrice[i]);
        }

        for (var c = 0; c < Book.Contracts; c++)
        {
            HasEnded[c, i] = Book.Ends(Book.ExpiryOf(c)) ? 1 : 0;
            var taken = Vec.Abs(Orders[c, i]);
            Traded[i] += taken * MarketPrice[i];
            Offered[c, i] = Vec.Max(Offered[c, i] + (Full(i) - Offered[c, i]) * _refill - taken, 0);
            Quote(i, c);
        }
    }

    private void End(int i, int expiry)
    {
        for (var c = expiry * Book.Strikes; c < (expiry + 1) * Book.Strikes; c++)
        {
            Paid[c, i] = Book.Mark[c, i];
        }
    }

    private Vec Full(int i) => p.QuoteSize / (MarketPrice[i] * Vec.Max(MarketStress[i], 1));

    private void Quote(int i, int c)
    {
        var deviation = Book.Deviation[c, i];
        var density = Gaussian.Density(Book.Moneyness[c, i] / deviation + 0.5 * deviation);
        var price = MarketPrice[i];
        (Mark[c, i], Delta[c, i]) = (Vec.Max(Book.Mark[c, i], 0), Book.Delta[c, i]);
        Bend[c, i] = density / deviation;
        Vega[c, i] = price * density * Math.Sqrt(Book.Years(Book.ExpiryOf(c)));
        Cost[c, i] = price * (p.Fee + p.Spread * deviation * density);
    }
}
