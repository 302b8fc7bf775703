using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Routes;

/// <summary>A way through two venues that routers take as one: a coin is sold for another, and that one for
/// dollars.</summary>
/// <remarks>
/// <para>Per path and tick; F1 and F2 are what the two venues pay for a net input by their last ladders, g1 and g2 what
/// their fees leave, q the price of the coin between them. Sales, and purchases the other way round:</para>
/// <code>
/// between = F1(g1 order)/q            sold in the second venue while the order is sold in the first
/// paid    = (1 - margin) F2(g2 between)
/// spot    = spot1 spot2/q,   fee = 1 - (1 - margin) g1 g2,   depths: see LadderRoute
/// </code>
/// <para>Both venues trade in the tick of the order, sales first, and each finds what others do there too. Who sent the
/// order gets what was quoted, as from a solver who fills it on his own account; what the venues pay more or less is
/// his. What he has left of either coin he sells, and what he is short of he buys, in the next tick; less than 1 USD
/// waits. He takes no more of an order than both ladders pay for, and none at all after a tick in which a venue left
/// part of his own unfilled: a limit of either venue is one of the way.</para>
/// <para>The first venue must have a <c>quoteMarket</c>: the market of the second. For a pair such as ETH and BTC that
/// is a <c>stableswap-venue</c> of amplification 1, twice as deep as a constant product where it starts. A router sees
/// the ladder of a route one tick later than that of a venue, and reckons with the gas of one leg.</para>
/// <para>Source: Angeris, Chitra, Evans and Boyd (2022) for routes as composed output functions; the solver's account:
/// own model.</para>
/// </remarks>
[Component("venue-route", Family.Routes)]
[SameInstance("market", "first/market")]
[SameInstance("first/quoteMarket", "second/market")]
public sealed class VenueRoute(VenueRoute.Parameters p) : Component
{
    /// <summary>What is worth less than this is not traded to even out an account.</summary>
    private const double Dust = 1;

    public sealed record Parameters
    {
        /// <summary>Share of what comes out that the solver keeps (own assumption: none).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Margin { get; init; } = new(0);
    }

    /// <summary>Base sent to the first venue for sale.</summary>
    public Orders<Token> FirstSales { get; } = new("first");

    /// <summary>Value in the coin between sent there for a purchase.</summary>
    public Orders<Usd> FirstPurchases { get; } = new("first");

    /// <summary>The coin between sent to the second venue for sale.</summary>
    public Orders<Token> SecondSales { get; } = new("second");

    /// <summary>Dollars sent there for a purchase.</summary>
    public Orders<Usd> SecondPurchases { get; } = new("second");

    /// <summary>Price of the coin between the venues.</summary>
    public Lane<UsdPerToken> MiddlePrice { get; } = Lane.Input<UsdPerToken>("first/quoteMarket.price");

    /// <summary>Volume of the second venue.</summary>
    public Lane<Usd> SecondVolume { get; } = Lane.Input<Usd>("second.volume");

    /// <summary>Market price of the base.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>1 while the chain that settles is up; 1 without a chain.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>Base to sell in this tick.</summary>
    public Lane<Token> Sell { get; } = Lane.Inbox<Token>();

    /// <summary>Dollars to spend on base in this tick.</summary>
    public Lane<Usd> Buy { get; } = Lane.Inbox<Usd>();

    /// <summary>Base that the first venue holds.</summary>
    [Bounds(0)] public Lane<Token> ReserveBase { get; } = Lane.Output<Token>();

    /// <summary>Dollars that the second venue holds.</summary>
    [Bounds(0)] public Lane<Usd> ReserveQuote { get; } = Lane.Output<Usd>();

    /// <summary>Marginal price of the way through both, before fees.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Fees of both venues and the solver's margin.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>1 while both venues trade.</summary>
    [Called("share of time open")]
    [Bounds(0, 1)] public Lane<Fraction> IsUp { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Always 1: the ladder tells the depth.</summary>
    public Lane<Number> Curve { get; } = Lane.Output<Number>(1);

    /// <summary>Ticks until a sender of an earlier stage can read the result of its order.</summary>
    public Lane<Count> Latency { get; } = Lane.Output<Count>(1);

    /// <summary>Base that sellers may bring, net of fees, until the price is at each point of the ladder.</summary>
    [Bounds(0)] public Lane<Token> SellDepths { get; } = Lane.Output<Token>(rows: LiquidityLadder.Points);

    /// <summary>Dollars that buyers may bring, net of fees, until it is.</summary>
    [Bounds(0)] public Lane<Usd> BuyDepths { get; } = Lane.Output<Usd>(rows: LiquidityLadder.Points);

    /// <summary>Average price of what was sold; the marginal price after fees if nothing.</summary>
    public Lane<UsdPerToken> AverageSellPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Ticks until arbitrageurs answer an order.</summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Output<Count>(1);

    /// <summary>Average price of what was bought; the marginal price with fees if nothing.</summary>
    public Lane<UsdPerToken> AverageBuyPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Share of the base offered by orders that was sold in this tick, the same for every sender.</summary>
    [Bounds(0, 1)] public Lane<Fraction> SellFill { get; } = Lane.Output<Fraction>();

    /// <summary>Share of the dollars offered by orders that was spent in this tick, in the same way.</summary>
    [Bounds(0, 1)] public Lane<Fraction> BuyFill { get; } = Lane.Output<Fraction>();

    /// <summary>Base sold by orders in this tick.</summary>
    [Enters("base")] [Bounds(0)] public Lane<Token> SoldBase { get; } = Lane.Output<Token>();

    /// <summary>Dollars paid out for it.</summary>
    [Leaves("usd")] [Bounds(0)] public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>();

    /// <summary>Dollars spent by orders in this tick.</summary>
    [Enters("usd")] [Bounds(0)] public Lane<Usd> SpentQuote { get; } = Lane.Output<Usd>();

    /// <summary>Base paid out for them.</summary>
    [Leaves("base")] [Bounds(0)] public Lane<Token> BoughtBase { get; } = Lane.Output<Token>();

    /// <summary>Largest shortfall of what orders got against the spot before them, fees included.</summary>
    [Bounds(0, 1)] [OnlyWith(nameof(SoldBase))] [OnlyWith(nameof(SpentQuote))]
    public Lane<Fraction> Slippage { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Largest share of a tick's volume in the second venue that came this way: how far trouble of the base
    /// reaches into the coin between.</summary>
    [Bounds(0, 1)] [OnlyWith(nameof(SecondVolume))]
    public Lane<Fraction> HubShare { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>What the solver has gained, or lost where negative: his margin, and what the venues paid beyond the
    /// quotes.</summary>
    public Lane<Usd> Result { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Base of the solver, what flies to a venue included; negative where he owes it.</summary>
    [Holds("base")] public Lane<Token> Coins { get; } = Lane.State<Token>();

    /// <summary>His holding of the coin between.</summary>
    [Holds("middle")] public Lane<Token> Middle { get; } = Lane.State<Token>();

    /// <summary>His dollars.</summary>
    [Holds("usd")] public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Base that the first venue paid him.</summary>
    [Enters("base")] public Lane<Token> CoinsIn { get; } = Lane.State<Token>();

    /// <summary>Base that it took from him.</summary>
    [Leaves("base")] public Lane<Token> CoinsOut { get; } = Lane.State<Token>();

    /// <summary>What he got of the coin between, from either venue.</summary>
    [Enters("middle")] public Lane<Token> MiddleIn { get; } = Lane.State<Token>();

    /// <summary>What he gave of it.</summary>
    [Leaves("middle")] public Lane<Token> MiddleOut { get; } = Lane.State<Token>();

    /// <summary>Dollars that the second venue paid him.</summary>
    [Enters("usd")] public Lane<Usd> CashIn { get; } = Lane.State<Usd>();

    /// <summary>Dollars that it took from him.</summary>
    [Leaves("usd")] public Lane<Usd> CashOut { get; } = Lane.State<Usd>();

    /// <summary>Base to even out in this tick.</summary>
    public Lane<Token> SpareCoins { get; } = Lane.State<Token>();

    /// <summary>Coins between the venues to even out in this tick.</summary>
    public Lane<Token> SpareMiddle { get; } = Lane.State<Token>();

    /// <summary>Price of the coin between at which the first venue told its quote.</summary>
    public Lane<UsdPerToken> MiddlePriceLast { get; } = Lane.State<UsdPerToken>(1);

    protected override void Start(in Tick tick, int i)
    {
        // Venues start later, at the price of their market.
        Spot[i] = AverageSellPrice[i] = AverageBuyPrice[i] = MarketPrice[i];
        MiddlePriceLast[i] = MiddlePrice[i];
    }

    [SkipLocalsInit]
    protected override void Step(in Tick tick, int i)
    {
        Span<Vec> memory = stackalloc Vec[2 * Sides.MemorySize];
        Quote(i, Settle(i));
        var first = new Sides(FirstSales, FirstPurchases, i, memory[..Sides.MemorySize]);
        var second = new Sides(SecondSales, SecondPurchases, i, memory[Sides.MemorySize..]);
        Purchases(i, first, second, Sales(i, first, second));
        MiddlePriceLast[i] = MiddlePrice[i];
    }

    /// <summary>Books what the venues did with the legs of the last tick, and finds what is left over.</summary>
    /// <returns>Where the venues took all of them.</returns>
    private Mask Settle(int i)
    {
        Vec rate = 1 / MiddlePriceLast[i], price = MiddlePrice[i], market = MarketPrice[i];
        var (sold, got) = FirstSales.Filled(i, FirstSales.Order[i]);
        var (spent, bought) = FirstPurchases.Filled(i, FirstPurchases.Order[i]);
        var (passedOn, proceeds) = SecondSales.Filled(i, SecondSales.Order[i]);
        var (paid, taken) = SecondPurchases.Filled(i, SecondPurchases.Order[i]);
        (CoinsIn[i], CoinsOut[i], CashIn[i], CashOut[i]) = (bought, sold, proceeds, paid);
        MiddleIn[i] = got * rate + taken;
        MiddleOut[i] = spent * rate + passedOn;
        Coins[i] += bought - sold;
        Middle[i] += MiddleIn[i] - MiddleOut[i];
        Cash[i] += proceeds - paid;
        Vec coinValue = Coins[i] * market, middleValue = Middle[i] * price, volume = SecondVolume[i];
        SpareCoins[i] = Vec.Where(Vec.Abs(coinValue) > Dust, Coins[i]);
        SpareMiddle[i] = Vec.Where(Vec.Abs(middleValue) > Dust, Middle[i]);
        Result[i] = Cash[i] + coinValue + middleValue;
        HubShare[i] = Vec.Where(volume > 0, Vec.Clamp((proceeds + paid) / volume, 0, 1));
        var unfilled = (FirstSales.Order[i] - sold) * market + (FirstPurchases.Order[i] - spent)
            + (SecondSales.Order[i] - passedOn) * price + (SecondPurchases.Order[i] - paid);
        return unfilled <= Dust;
    }

    /// <summary>True while both venues trade.</summary>
    private Mask IsOpen(int i) =>
        (FirstSales.IsUp[i] >= 0.5) & (SecondSales.IsUp[i] >= 0.5) & (ChainIsUp[i] >= 0.5);

    private void Quote(int i, Mask isServed)
    {
        Spot[i] = FirstSales.Spot[i] * SecondSales.Spot[i] / MiddlePriceLast[i];
        Fee[i] = 1 - (1 - p.Margin) * (1 - FirstSales.Fee[i]) * (1 - SecondSales.Fee[i]);
        IsUp[i] = (IsOpen(i) & isServed).AsOne();
        ReserveBase[i] = FirstSales.Reserve[i];
        ReserveQuote[i] = SecondPurchases.Reserve[i];
    }

    private Passage Sales(int i, in Sides first, in Sides second)
    {
        var isOpen = IsOpen(i);
        Vec order = Vec.Where(IsUp[i] >= 0.5, Sell[i]);
        Vec spot = Spot[i], rate = 1 / MiddlePriceLast[i];
        Vec near = 1 - FirstSales.Fee[i], far = 1 - SecondSales.Fee[i], kept = 1 - p.Margin;
        Publish(true, i, first.Sells, second.Sells, rate * far, kept * far);
        var way = default(Passage);
        var between = Vec.Zero;
        if ((order > 0).Any)
        {
            var (net, value) = Within(first.Sells, order * near, second.Sells.Capacity / (rate * far));
            order = Vec.Select(net < order * near, net / near, order);
            between = value * rate;
            way = new Passage(net, value, between * far, second.Sells.Out(between * far));
        }

        var paid = way.Dollars * kept;
        FirstSales.Order[i] = order + Vec.Where(isOpen, Vec.Max(SpareCoins[i], 0));
        SecondSales.Order[i] = between + Vec.Where(isOpen, Vec.Max(SpareMiddle[i], 0));
        SoldBase[i] = order;
        Proceeds[i] = paid;
        SellFill[i] = OrderFill.Share(order, Sell[i]);
        AverageSellPrice[i] = Vec.Select(order > 0, paid / order, spot * (1 - Fee[i]));
        Coins[i] += order;
        Cash[i] -= paid;
        return way;
    }

    private void Purchases(int i, in Sides first, in Sides second, in Passage sale)
    {
        var isOpen = IsOpen(i);
        Vec order = Vec.Where(IsUp[i] >= 0.5, Buy[i]), spot = Spot[i], rate = MiddlePriceLast[i];
        Vec near = 1 - FirstSales.Fee[i], far = 1 - SecondSales.Fee[i], kept = 1 - p.Margin;
        Publish(false, i, second.Buys, first.Buys, rate * near, kept * near);
        Vec between = 0, paid = 0;
        if ((order > 0).Any)
        {
            var net = Vec.Min(order * far, sale.Dollars + second.Buys.Capacity);
            var middle = second.BuyBehind(sale.Middle, sale.Dollars, net);
            var most = (sale.Value + first.Buys.Capacity) / (near * rate);
            var isOver = middle > most;
            if (isOver.Any)
            {
                net = Vec.Select(isOver, second.BuyFor(sale.Middle, sale.Dollars, most), net);
                middle = Vec.Min(middle, most);
            }

            order = Vec.Select(net < order * far, net / far, order);
            between = middle * rate;
            paid = first.BuyBehind(sale.Coins, sale.Value, between * near) * kept;
        }

        // The first venue tells its quote at the price that its coin has now.
        var owed = Vec.Where(isOpen, Vec.Max(-SpareCoins[i], 0)) * FirstSales.Spot[i] / near;
        FirstPurchases.Order[i] = (between + owed) * (MiddlePrice[i] / rate);
        SecondPurchases.Order[i] = order + Vec.Where(isOpen, Vec.Max(-SpareMiddle[i], 0)) * SecondSales.Spot[i] / far;
        SpentQuote[i] = order;
        BoughtBase[i] = paid;
        BuyFill[i] = OrderFill.Share(order, Buy[i]);
        AverageBuyPrice[i] = Vec.Select(paid > 0, order / paid, spot / (1 - Fee[i]));
        Coins[i] -= paid;
        Cash[i] += order;
        Slippage[i] = Vec.Max(
            OrderFill.Shortfall(SoldBase[i] * spot, Proceeds[i]), OrderFill.Shortfall(order, paid * spot));
    }

    /// <summary>What of a net input is paid for, and by how much, where the output may be no more than so
    /// much.</summary>
    private static (Vec Net, Vec Output) Within(in LiquidityLadder ladder, Vec input, Vec most)
    {
        var net = Vec.Min(input, ladder.Capacity);
        var output = ladder.Out(net);
        var isOver = output > most;
        return isOver.None
            ? (net, output)
            : (Vec.Select(isOver, LadderRoute.InputFor(ladder, most), net), Vec.Min(output, most));
    }

    /// <summary>Depths are told net of all fees: those behind the first venue of the way too.</summary>
    private void Publish(bool isSell, int i, in LiquidityLadder from, in LiquidityLadder to, Vec exchange, Vec net)
    {
        Span<Vec> inputs = stackalloc Vec[LiquidityLadder.Points];
        var roots = isSell ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        LadderRoute.InputsUntil(from, to, exchange, roots, inputs);
        Lane depths = isSell ? SellDepths : BuyDepths;
        for (var point = 0; point < inputs.Length; point++)
        {
            depths[point, i] = inputs[point] * net;
        }
    }

    /// <summary>What a sale brings to each venue, net of its fee, and takes out there.</summary>
    private readonly record struct Passage(Vec Coins, Vec Value, Vec Middle, Vec Dollars);

    /// <summary>What sellers and what buyers find at a venue.</summary>
    private readonly ref struct Sides(Orders<Token> sales, Orders<Usd> purchases, int i, Span<Vec> memory)
    {
        /// <summary>Vectors of memory that both ladders need.</summary>
        public const int MemorySize = 2 * LiquidityLadder.LongMemorySize;

        private const double Little = 1e-9;

        public LiquidityLadder Sells { get; } = sales.Ladder(i, memory[..LiquidityLadder.LongMemorySize]);

        public LiquidityLadder Buys { get; } =
            purchases.Ladder(i, memory[LiquidityLadder.LongMemorySize..]);

        /// <summary>Coins for a net value, after others have sold net coins, were paid for them, and so made them
        /// cheaper: the way back first.</summary>
        public Vec BuyBehind(Vec sold, Vec paid, Vec value)
        {
            var back = Vec.Min(value, paid);
            var returned = Vec.Zero;
            if ((back > 0).Any)
            {
                // What is little against the depth of the venue would drown in the rounding of the difference.
                var root = Sells.RootAfter(sold);
                var few = back * root * root;
                var many = Vec.Max(sold - LadderRoute.InputFor(Sells, paid - back), 0);
                returned = Vec.Select(few < Little * Sells.Filled[^1], few, many);
            }

            return Vec.Where(back > 0, returned) + Buys.Out(value - back);
        }

        /// <summary>The inverse: net value that buys so many coins, no more than there are.</summary>
        public Vec BuyFor(Vec sold, Vec paid, Vec coins)
        {
            var back = Vec.Min(coins, sold);
            return paid - Sells.Out(sold - back) + LadderRoute.InputFor(Buys, coins - back);
        }
    }
}
