using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Options;

/// <summary>Vault that sells options at every roll, a put and a call, and lives on their decay.</summary>
/// <remarks>
/// <code>
/// equity   = cash + profit of whoever hedges - size (put + call)
/// roll     : what it sold is paid out, or bought back at the market's price and spread, rollTime before it ends
///            size = leverage equity / P, auctioned at (1 - spread) of the market's price;
///            with probability faultShare bidders fail, and who is left bids lowBid of it; below reservePrice nothing
///            is sold
/// gamma    = size (gamma of put + call) P^2 / equity: change of the delta, in equities, by a move of 100 %;
///            above gammaLimit the rest is bought back
/// ruined   : equity below the maintenance margin; everything is bought back, and nothing sold any more
/// </code>
/// <para>The exchange settles expired options and checks the margin at the oracle price. The vault trades, hedges and
/// is valued at the market price P. At the end it also counts as ruined if it is below the margin at P.</para>
/// <para>Sources: auctions of weekly options by Ribbon Finance (gov.ribbon.finance, RGP-10: bidders failed, and puts
/// brought 35 % of their price); margin by Derive. Shares and spread: own assumptions.</para>
/// </remarks>
[Component("option-vault", Family.Options)]
[SameInstance("surface/market", "oracle/market")]
public sealed class OptionVault(OptionVault.Parameters p) : Component
{
    private const int FaultDraw = 0;

    private readonly double[] _sold = [p.Sells == Side.Calls ? 0 : 1, p.Sells == Side.Puts ? 0 : 1];

    /// <summary>What it is short of.</summary>
    public enum Side
    {
        /// <summary>As many puts as calls.</summary>
        Both,

        /// <summary>Puts only.</summary>
        Puts,

        /// <summary>Calls only.</summary>
        Calls,
    }

    public sealed record Parameters : IChecked
    {
        /// <summary>What it sells.</summary>
        public Side Sells { get; init; }

        /// <summary>The check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Life of what it sells.</summary>
        [Bounds(3600, 31_536_000)] public Quantity<Second> Tenor { get; init; } = new(14 * 86_400);

        /// <summary>Time to expiry at which it buys back and sells anew; 0 holds to the end.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> RollTime { get; init; } = new(2 * 86_400);

        /// <summary>Distance in ln between put and call, 30 days from expiry; it grows with the root of time.</summary>
        [Bounds(0, 1)] public Quantity<Number> StrikeDistance { get; init; } = new(0.2);

        /// <summary>Equity that the exchange asks for, over the value of the underlying of puts and calls (Derive, 9 %
        /// each).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> MaintenanceMargin { get; init; } = new(0.09);

        /// <summary>Money of its owners at the start.</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> Capital { get; init; } = new(40e6);

        /// <summary>Value of the underlying of its puts, and of its calls, over its equity.</summary>
        [Bounds(0, 10)] public Quantity<Number> Leverage { get; init; } = new(2);

        /// <summary>What a trade in options costs, over their value.</summary>
        [Bounds(0, 0.5)] public Quantity<Fraction> Spread { get; init; } = new(0.03);

        /// <summary>Share of auctions in which bidders fail.</summary>
        [Bounds(0, 1), Chance("auctions that fail more often", Worse.Higher)]
        public Quantity<Fraction> FaultShare { get; init; } = new(0.02);

        /// <summary>What is bid then, over the market's price.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> LowBid { get; init; } = new(0.35);

        /// <summary>Least price that it sells at, over the market's.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> ReservePrice { get; init; } = new(0);

        /// <summary>Gamma above which it buys back.</summary>
        [Bounds(0.01, 1000)] public Quantity<Number> GammaLimit { get; init; } = new(1000);

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check()
        {
            if (RollTime >= Tenor)
            {
                yield return ("rollTime", "rollTime is not below tenor: it would buy back what it has just sold");
            }
        }
    }

    /// <summary>What it sells: one expiry, a put and a call.</summary>
    public OptionBook Book { get; } = new(new()
    {
        Expiries = new(1), Strikes = new(2), Tenor = p.Tenor, RollTime = p.RollTime, StrikeSpacing = p.StrikeDistance,
    });

    /// <summary>Price at which the exchange settles options and checks the margin.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    public Valuation Valuation { get; } = new("surface/market.price");

    /// <summary>1 while the chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>What hedging brought in the last tick.</summary>
    public Lane<Usd> HedgeProfit { get; } = Lane.Inbox<Usd>();

    /// <summary>Money of the vault, with what hedging brought.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Puts, calls, or pairs of them that it is short of.</summary>
    [Bounds(0)] public Lane<Token> Size { get; } = Lane.Output<Token>();

    /// <summary>Tokens that offset what it is short of.</summary>
    public Lane<Token> Delta { get; } = Lane.Output<Token>();

    /// <summary>Change of the delta of one of them by a move of 100 %.</summary>
    [Bounds(0)] public Lane<Number> Bend { get; } = Lane.Output<Number>();

    /// <summary>What it loses by a volatility that is higher by 1.</summary>
    [Bounds(0)] public Lane<Usd> Vega { get; } = Lane.Output<Usd>();

    /// <summary>Change of the delta by a move of 100 %, over the equity.</summary>
    [Bounds(0)] public Lane<Number> Gamma { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>What its options lose by the time that passes: what it lives on.</summary>
    [Called("decay of the options sold")]
    [Bounds(0)] public Lane<Usd> Decay { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>How it did.</summary>
    public Performance Performance { get; } = new(p.Capital);

    /// <summary>What buyers paid.</summary>
    [Bounds(0)] public Lane<Usd> Premium { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>What auctions brought less than the market would have paid.</summary>
    [Harm] [Called("premium given away")]
    [Bounds(0)] public Lane<Usd> GivenAway { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Auctions in which nothing was sold.</summary>
    [Called("auctions without a sale")]
    [Bounds(0)] public Lane<Count> Unsold { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>1 once its equity was below the margin.</summary>
    [Called("ruin of the vault", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsRuined { get; } = Lane.Output<Fraction>(0, Over.Final);

    protected override void Start(in Tick tick, int i)
    {
        (Cash[i], Size[i], IsRuined[i]) = (p.Capital, 0, 0);
        Premium[i] = GivenAway[i] = Unsold[i] = 0;
        Performance.Start(i);
        Book.Open(tick, i, MarketPrice(i));
        var all = Vec.Zero <= 0;
        Auction(i, all, all);
        Publish(tick, i);
    }

    protected override void Begin(in Tick tick) => Book.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        // What was sold at the start counts in the first tick.
        if (tick.Index > 0)
        {
            Premium[i] = GivenAway[i] = Unsold[i] = 0;
        }

        PriceCheck.Update(tick, i);
        var isOpen = PriceCheck.IsAccepted(i) & (ChainIsUp[i] > 0.5);
        var marketPrice = MarketPrice(i);
        Cash[i] += HedgeProfit[i];
        if (Book.Ends(0))
        {
            var isBoughtBack = p.RollTime > 0;
            Book.Settle(i, 0, isBoughtBack ? marketPrice : OraclePrice[i]);
            BuyBack(i, Size[i], isBoughtBack ? p.Spread : 0);
            Book.List(i, 0, marketPrice);
            Book.Value(i, 0, marketPrice);
            Auction(i, isOpen, tick.Uniform(FaultDraw, i) >= p.FaultShare);
        }

        Book.Value(i, 0, OraclePrice[i]);
        var isShort = PriceCheck.IsAccepted(i) & IsBelowMargin(i, OraclePrice[i]);
        Book.Value(i, 0, marketPrice);
        Publish(tick, i);
        var isRuined = tick.IsLast ? isShort | IsBelowMargin(i, marketPrice) : isShort;
        IsRuined[i] = Vec.Max(IsRuined[i], isRuined.AsOne());
        var tooMuch = Vec.Where(Gamma[i] > p.GammaLimit, 1 - p.GammaLimit / Gamma[i]);
        var bought = Vec.Where(isOpen, Size[i] * Vec.Select(isShort, 1, tooMuch));
        if ((bought > 0).Any)
        {
            BuyBack(i, bought, p.Spread);
            Publish(tick, i);
        }
    }

    private Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the paths on which the equity is below the margin. The book must be marked at the
    /// price.</summary>
    private Mask IsBelowMargin(int i, Vec price)
    {
        var equity = Cash[i] - Size[i] * Pair(i, Book.Mark);
        var margin = p.MaintenanceMargin * (_sold[0] + _sold[1]) * Size[i] * price;
        return (Size[i] > 0) & (equity < margin);
    }

    /// <summary>What put and call have together, of those that it sells.</summary>
    private Vec Pair(int i, Lane each) => _sold[0] * each[0, i] + _sold[1] * each[1, i];

    private void BuyBack(int i, Vec size, double spread)
    {
        Cash[i] -= size * Pair(i, Book.Mark) * (1 + spread);
        Size[i] = Vec.Max(Size[i] - size, 0);
    }

    /// <summary>Sells as much as the leverage allows, unless bids are below the reserve price. What ends while nobody
    /// can trade is paid out, and nothing is sold until the next roll.</summary>
    private void Auction(int i, Mask isOpen, Mask works)
    {
        var bid = Vec.Select(works, 1 - p.Spread, Math.Min(p.LowBid, 1 - p.Spread));
        var offered = Vec.Where((IsRuined[i] < 0.5) & (Cash[i] > 0), p.Leverage * Cash[i] / MarketPrice(i));
        var isSold = isOpen & (bid >= p.ReservePrice);
        Size[i] = Vec.Where(isSold, offered);
        var worth = Size[i] * Pair(i, Book.Mark);
        Premium[i] += worth * bid;
        GivenAway[i] += worth * (1 - bid);
        Unsold[i] += Vec.Where(offered > 0, (!isSold).AsOne());
        Cash[i] += worth * bid;
    }

    private void Publish(in Tick tick, int i)
    {
        Delta[i] = Size[i] * Pair(i, Book.Delta);
        Performance.Follow(i, Cash[i] - Size[i] * Pair(i, Book.Mark));
        var (years, theta) = (Book.Years(0), Vec.Zero);
        var price = MarketPrice(i);
        Bend[i] = Vega[i] = 0;
        for (var c = 0; c < _sold.Length; c++)
        {
            var greeks = OptionGreeks.Of(price, Book.Strike[c, i], years,
                Book.Deviation[c, i] / Math.Sqrt(years), 0, 0, Book.Sign(c));
            Bend[i] += _sold[c] * greeks.Gamma * price;
            Vega[i] += Size[i] * _sold[c] * greeks.Vega;
            theta += _sold[c] * greeks.Theta;
        }

        Decay[i] = Size[i] * Vec.Max(-theta, 0) * tick.Years;
        Gamma[i] = Size[i] * price * Bend[i] / Vec.Max(Performance.Worth[i], 0.01 * p.Capital);
    }
}
