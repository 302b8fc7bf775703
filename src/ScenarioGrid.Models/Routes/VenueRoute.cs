using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Routes;

/// <summary>
/// A two-hop route that routers treat as a single venue. The base is swapped for an intermediate coin, which is then
/// swapped for dollars.
/// </summary>
/// <remarks>
/// <para>
/// Each venue publishes a depth ladder, which lists the input that moves its price by each of a fixed set of distances.
/// F1 and F2 are the dollar outputs of the two venues for a net input, according to their latest ladders. q is the
/// price of the intermediate coin. The equations describe a sale, per path and tick. A purchase takes the reverse
/// route.
/// </para>
/// <code>
/// intermediate coins = F1((1 - fee1) * order) / q
/// proceeds           = (1 - margin) * F2((1 - fee2) * intermediate coins)
/// spot               = spot1 * spot2 / q
/// fee                = 1 - (1 - margin) * (1 - fee1) * (1 - fee2)
/// </code>
/// <para>
/// Both venues trade in the tick of the order, sales first, alongside all other orders at those venues. The sender
/// receives the quoted amount from a solver, who fills the order as principal and bears any difference from the venues'
/// actual output. In the next tick, the solver sells any surplus and buys back any deficit of either coin, unless it is
/// worth less than 1 USD. The solver accepts only as much of an order as both ladders can fill. It accepts nothing
/// after a tick in which a venue left part of the solver's own order unfilled, so a limit at either venue also limits
/// the route. If other routes, routers, lenders or exchanges use a venue, the solver quotes on its share of the depth.
/// </para>
/// <para>
/// The first venue's <c>quoteMarket</c> must be the market of the second venue. For a pair such as ETH and BTC, use a
/// <c>stableswap-venue</c> with amplification 1, which at its initial price is twice as deep as a constant-product
/// pool. A router charges a route the gas of one leg.
/// </para>
/// <para>
/// Source: Angeris, Chitra, Evans and Boyd (2022) for routes as composed output functions. The model of the solver's
/// inventory is specific to ScenarioGrid.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   steth: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}
///   steth-pool: {kind: stableswap-venue, market: steth, quoteMarket: eth}
///   pool: {kind: constant-product-venue, market: eth}
///   route: {kind: venue-route, market: steth, first: steth-pool, second: pool,
///     margin: 5 bps}
/// </code></example>
[Component("venue-route", Family.Routes)]
[SameInstance("market", "first/market")]
[SameInstance("first/quoteMarket", "second/market")]
[Slot(
    "chain",
    "Chain on which the route trades, and whose halts it shares. The route also stops when either venue does. Its "
    + "own gas and congestion are not modelled.")]
[Slot(
    "first",
    "Venue that trades the token against the intermediate coin. Its fee and price impact pass, and the route is "
    + "closed while it is. Its quoteMarket is the intermediate coin.")]
[Slot(
    "market",
    "Market of the token that the route trades. It must be the market of the first venue.",
    IsMarket = true)]
[Slot(
    "second",
    "Venue that trades the intermediate coin against dollars. Its fee, its price impact and a depeg of that coin "
    + "pass, and the route is closed while it is.")]
[MainParameters("margin")]
[MainMeasures("slippage", "hubShare", "solverProfit")]
public sealed class VenueRoute(VenueRoute.Parameters p) : QuotingComponent, IDepthRelay
{
    /// <summary>Dollar value below which the solver does not close an inventory position.</summary>
    private const double NegligibleValue = 1;

    public sealed record Parameters
    {
        /// <summary>Share of the output that the solver keeps (assumed to be 0).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Margin { get; init; } = new(0);
    }

    /// <summary>Base sent to the first venue for sale.</summary>
    public Orders<Token> FirstSales { get; } = new("first");

    /// <summary>Value of the intermediate coin sent to the first venue for a purchase.</summary>
    public Orders<Usd> FirstPurchases { get; } = new("first");

    /// <summary>Intermediate coin sent to the second venue for sale.</summary>
    public Orders<Token> SecondSales { get; } = new("second");

    /// <summary>Dollars sent to the second venue for a purchase.</summary>
    public Orders<Usd> SecondPurchases { get; } = new("second");

    /// <summary>Price of the intermediate coin.</summary>
    public Lane<UsdPerToken> IntermediatePrice { get; } = Lane.Input<UsdPerToken>("first/quoteMarket.price");

    /// <summary>Volume of the second venue.</summary>
    public Lane<Usd> SecondVolume { get; } = Lane.Input<Usd>("second.volume");

    /// <summary>Market price of the base.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>True while the settlement chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Base to sell in this tick.</summary>
    public Lane<Token> Sell { get; } = Lane.Inbox<Token>();

    /// <summary>Dollars to spend on base in this tick.</summary>
    public Lane<Usd> Buy { get; } = Lane.Inbox<Usd>();

    /// <summary>Distribution of the orders over the blocks of the tick, which both hops follow.</summary>
    public OrderTiming OrderTiming { get; } = new();

    /// <summary>Speed at which the depth is restored, which is that of the slower venue.</summary>
    public RefillPorts RefillPorts { get; } = new();

    /// <summary>Division of the depth among the senders.</summary>
    public ClaimPorts ClaimPorts { get; } = new();

    /// <summary>Claims on the depth of the first venue.</summary>
    public VenueClaims First { get; } = new("first");

    /// <summary>Claims on the depth of the second venue.</summary>
    public VenueClaims Second { get; } = new("second");

    /// <summary>Base that the first venue holds.</summary>
    [Bounds(0)] public Lane<Token> ReserveBase { get; } = Lane.Output<Token>();

    /// <summary>Dollars that the second venue holds.</summary>
    [Bounds(0)] public Lane<Usd> ReserveQuote { get; } = Lane.Output<Usd>();

    /// <summary>Marginal price of the route through both venues, before fees.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Fees of both venues and the solver's margin.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Fee { get; } = Lane.Output<Fraction>();

    /// <summary>True while both venues trade.</summary>
    [DisplayName("share of time open")]
    public FlagLane IsUp { get; } = FlagLane.Output(false, Aggregation.Mean);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Always true, because the route's depth is given by its ladder.</summary>
    public FlagLane HasLadder { get; } = FlagLane.Output(true);

    /// <summary>Ticks until a sender in an earlier stage can read the result of its order.</summary>
    public Lane<Count> Latency { get; } = Lane.Output<Count>(1);

    /// <summary>Base that can be sold, net of fees, before the price reaches each point of the depth ladder.</summary>
    [Bounds(0)] public Lane<Token> SellDepths { get; } = Lane.Output<Token>(rows: LiquidityLadder.ExtendedBins);

    /// <summary>
    /// Dollars that can be spent, net of fees, before the price reaches each point of the depth ladder.
    /// </summary>
    [Bounds(0)] public Lane<Usd> BuyDepths { get; } = Lane.Output<Usd>(rows: LiquidityLadder.ExtendedBins);

    /// <summary>Average price of this tick's sales, or the marginal price after fees if there were none.</summary>
    public Lane<UsdPerToken> AverageSellPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Ticks until arbitrageurs respond to an order.</summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Output<Count>(1);

    /// <summary>
    /// Average price of this tick's purchases, or the marginal price including fees if there were none.
    /// </summary>
    public Lane<UsdPerToken> AverageBuyPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Fill ratio of this tick's sell orders, which is the same for every sender.</summary>
    [Bounds(0, 1)] public Lane<Fraction> SellFill { get; } = Lane.Output<Fraction>();

    /// <summary>Fill ratio of this tick's buy orders, which is the same for every sender.</summary>
    [Bounds(0, 1)] public Lane<Fraction> BuyFill { get; } = Lane.Output<Fraction>();

    /// <summary>Base sold by orders in this tick.</summary>
    [Inflow("base")] [Bounds(0)] public Lane<Token> SoldBase { get; } = Lane.Output<Token>();

    /// <summary>Dollars paid out to sell orders in this tick.</summary>
    [Outflow("usd")] [Bounds(0)] public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>();

    /// <summary>Dollars spent by orders in this tick.</summary>
    [Inflow("usd")] [Bounds(0)] public Lane<Usd> SpentQuote { get; } = Lane.Output<Usd>();

    /// <summary>Base paid out to buy orders in this tick.</summary>
    [Outflow("base")] [Bounds(0)] public Lane<Token> BoughtBase { get; } = Lane.Output<Token>();

    /// <summary>Largest execution shortfall relative to the pre-trade spot price, including fees.</summary>
    [Bounds(0, 1)] [DefinedWhen(nameof(SoldBase))] [DefinedWhen(nameof(SpentQuote))]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Fraction> Slippage { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Largest share of the second venue's volume in one tick that came from this route. It indicates how strongly
    /// stress in the base spills over into the intermediate coin.
    /// </summary>
    [Bounds(0, 1)] [DefinedWhen(nameof(SecondVolume))]
    public Lane<Fraction> HubShare { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Profit of the solver: its margin plus the venues' output in excess of the quotes. A negative value is a loss.
    /// </summary>
    public Lane<Usd> SolverProfit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// The solver's base inventory, including amounts in flight to a venue. A negative value is a short position.
    /// </summary>
    [Balance("base")] public Lane<Token> BaseInventory { get; } = Lane.State<Token>();

    /// <summary>The solver's inventory of the intermediate coin.</summary>
    [Balance("middle")] public Lane<Token> IntermediateInventory { get; } = Lane.State<Token>();

    /// <summary>The solver's dollar balance.</summary>
    [Balance("usd")] public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Base that the solver received from the first venue.</summary>
    [Inflow("base")] public Lane<Token> BaseIn { get; } = Lane.State<Token>();

    /// <summary>Base that the solver paid to the first venue.</summary>
    [Outflow("base")] public Lane<Token> BaseOut { get; } = Lane.State<Token>();

    /// <summary>Intermediate coin that the solver received from either venue.</summary>
    [Inflow("middle")] public Lane<Token> IntermediateIn { get; } = Lane.State<Token>();

    /// <summary>Intermediate coin that the solver paid to either venue.</summary>
    [Outflow("middle")] public Lane<Token> IntermediateOut { get; } = Lane.State<Token>();

    /// <summary>Dollars that the solver received from the second venue.</summary>
    [Inflow("usd")] public Lane<Usd> CashIn { get; } = Lane.State<Usd>();

    /// <summary>Dollars that the solver paid to the second venue.</summary>
    [Outflow("usd")] public Lane<Usd> CashOut { get; } = Lane.State<Usd>();

    /// <summary>Base position that the solver closes in this tick.</summary>
    public Lane<Token> BaseToClose { get; } = Lane.State<Token>();

    /// <summary>Position in the intermediate coin that the solver closes in this tick.</summary>
    public Lane<Token> IntermediateToClose { get; } = Lane.State<Token>();

    /// <summary>Price of the intermediate coin when the latest legs were sent.</summary>
    public Lane<UsdPerToken> PreviousIntermediatePrice { get; } = Lane.State<UsdPerToken>(1);

    /// <inheritdoc/>
    public void PassClaims(int i) => Claim(ClaimPorts.SellClaim[i], ClaimPorts.BuyClaim[i], i);

    /// <inheritdoc/>
    public void PublishClaims(int i)
    {
        const int Point = LiquidityLadder.Bins - 1;
        var firstBids = FirstSales.EquivalentReserve(i, Point) * FirstSales.Spot[i];
        var secondBids = SecondSales.EquivalentReserve(i, Point) * SecondSales.Spot[i];
        var firstAsks = FirstPurchases.EquivalentReserve(i, Point);
        var secondAsks = SecondPurchases.EquivalentReserve(i, Point);
        ClaimPorts.Publish(
            GetShare(isSale: true, firstBids, secondBids, i), GetShare(isSale: false, firstAsks, secondAsks, i), i);
    }

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i) => Claim(Vec.Where(IsUp[i], Sell[i]), Vec.Where(IsUp[i], Buy[i]), i);

    /// <inheritdoc/>
    public void ConfirmClaims(int i)
    {
        First.Set(FirstSales.Order[i], FirstPurchases.Order[i], i);
        Second.Set(SecondSales.Order[i], SecondPurchases.Order[i], i);
    }

    protected override void Start(in Tick tick, int i)
    {
        // Venues start later, at the price of their market. The last call of this method sees their initial depth.
        if ((FirstSales.Reserve[i] * SecondSales.Reserve[i] > 0).All)
        {
            Quote(tick, i);
        }

        Spot[i] = MarketPrice[i];
        AverageSellPrice[i] = MarketPrice[i];
        AverageBuyPrice[i] = MarketPrice[i];
        PreviousIntermediatePrice[i] = IntermediatePrice[i];
    }

    [SkipLocalsInit]
    protected override void Quote(in Tick tick, int i)
    {
        var coinPrice = IntermediatePrice[i];
        var firstGamma = 1 - FirstSales.Fee[i];
        var secondGamma = 1 - SecondSales.Fee[i];
        Vec afterMargin = 1 - p.Margin;
        Spot[i] = FirstSales.Spot[i] * SecondSales.Spot[i] / coinPrice;
        Fee[i] = 1 - afterMargin * firstGamma * secondGamma;
        IsUp[i] = IsOpen(i) & (GetUnfilledValue(i) <= NegligibleValue);
        ReserveBase[i] = FirstSales.Reserve[i];
        ReserveQuote[i] = SecondPurchases.Reserve[i];
        RefillPorts.BlockInterval[i] = Vec.Max(FirstSales.BlockInterval[i], SecondSales.BlockInterval[i]);
        RefillPorts.RefillTime[i] = Vec.Max(FirstSales.RefillTime[i], SecondSales.RefillTime[i]);
        RefillPorts.SellConsumed[i] = Vec.Max(FirstSales.Consumed[i], 0);
        RefillPorts.BuyConsumed[i] = Vec.Max(SecondPurchases.Consumed[i], 0);

        Span<Vec> memory = stackalloc Vec[2 * VenueLadders.MemorySize];
        var first = new VenueLadders(FirstSales, FirstPurchases, i, memory[..VenueLadders.MemorySize]);
        var second = new VenueLadders(SecondSales, SecondPurchases, i, memory[VenueLadders.MemorySize..]);
        PublishDepths(isSell: true, i, first.Sells, second.Sells, secondGamma / coinPrice, afterMargin * secondGamma);
        PublishDepths(isSell: false, i, second.Buys, first.Buys, coinPrice * firstGamma, afterMargin * firstGamma);
        Condition.IsOperating[i] = IsUp[i];
        Condition.ServiceDepth[i] = SellDepths[LiquidityLadder.OnePercentIndex, i] * Spot[i];
    }

    [SkipLocalsInit]
    protected override void Step(in Tick tick, int i)
    {
        Settle(i);
        Span<Vec> memory = stackalloc Vec[2 * VenueLadders.MemorySize];
        scoped VenueLadders first = default;
        scoped VenueLadders second = default;
        if ((Sell[i] + Buy[i] > 0).Any)
        {
            first = new VenueLadders(FirstSales, FirstPurchases, i, memory[..VenueLadders.MemorySize]);
            second = new VenueLadders(SecondSales, SecondPurchases, i, memory[VenueLadders.MemorySize..]);
            first.KeepShare(First, i);
            second.KeepShare(Second, i);
        }

        var recovery = RefillPorts.GetRecovery(tick, i);
        var sales = OrderTiming.GetSchedule(i, isSell: true, Sell[i], recovery);
        var purchases = OrderTiming.GetSchedule(i, isSell: false, Buy[i], recovery);
        var sale = ExecuteSales(i, first, second, sales.CountSlices(recovery));
        ExecutePurchases(i, first, second, sale, purchases.CountSlices(recovery));
        FirstSales.SetSchedule(i, sales.ScaleTo(FirstSales.Order[i]));
        SecondSales.SetSchedule(i, sales.ScaleTo(SecondSales.Order[i]));
        FirstPurchases.SetSchedule(i, purchases.ScaleTo(FirstPurchases.Order[i]));
        SecondPurchases.SetSchedule(i, purchases.ScaleTo(SecondPurchases.Order[i]));
        PreviousIntermediatePrice[i] = IntermediatePrice[i];
    }

    private void Claim(Vec tokens, Vec dollars, int i)
    {
        First.Set(tokens, dollars, i);
        Second.Set(tokens * FirstSales.Spot[i] / IntermediatePrice[i], dollars, i);
    }

    /// <summary>Returns the share of its quoted depth that the route owns, given the venues' dollar depths.</summary>
    /// <remarks>The price impacts of the hops add up, and each is inversely proportional to its depth.</remarks>
    private Vec GetShare(bool isSale, Vec firstDepth, Vec secondDepth, int i)
    {
        var impactAlone = secondDepth + firstDepth;
        var sharedImpact = secondDepth / First.GetShare(isSale, i) + firstDepth / Second.GetShare(isSale, i);
        return ClaimPorts.GetShare(impactAlone, sharedImpact);
    }

    /// <summary>Records the fills of the previous tick's legs and determines the solver's open positions.</summary>
    private void Settle(int i)
    {
        var coinsPerDollar = 1 / PreviousIntermediatePrice[i];
        var price = IntermediatePrice[i];
        var market = MarketPrice[i];
        var (sold, receivedValue) = FirstSales.Filled(i, FirstSales.Order[i]);
        var (spent, bought) = FirstPurchases.Filled(i, FirstPurchases.Order[i]);
        var (intermediateSold, proceeds) = SecondSales.Filled(i, SecondSales.Order[i]);
        var (paid, intermediateBought) = SecondPurchases.Filled(i, SecondPurchases.Order[i]);
        BaseIn[i] = bought;
        BaseOut[i] = sold;
        CashIn[i] = proceeds;
        CashOut[i] = paid;
        IntermediateIn[i] = receivedValue * coinsPerDollar + intermediateBought;
        IntermediateOut[i] = spent * coinsPerDollar + intermediateSold;
        BaseInventory[i] += bought - sold;
        IntermediateInventory[i] += IntermediateIn[i] - IntermediateOut[i];
        Cash[i] += proceeds - paid;
        var baseValue = BaseInventory[i] * market;
        var intermediateValue = IntermediateInventory[i] * price;
        var volume = SecondVolume[i];
        BaseToClose[i] = Vec.Where(Vec.Abs(baseValue) > NegligibleValue, BaseInventory[i]);
        IntermediateToClose[i] = Vec.Where(Vec.Abs(intermediateValue) > NegligibleValue, IntermediateInventory[i]);
        SolverProfit[i] = Cash[i] + baseValue + intermediateValue;
        HubShare[i] = Vec.Where(volume > 0, Vec.Clamp((proceeds + paid) / volume, 0, 1));
    }

    /// <summary>Returns the value of the latest legs that the venues did not fill.</summary>
    private Vec GetUnfilledValue(int i) => GetUnfilled(FirstSales, i) * MarketPrice[i] + GetUnfilled(FirstPurchases, i)
        + GetUnfilled(SecondSales, i) * IntermediatePrice[i] + GetUnfilled(SecondPurchases, i);

    private static Vec GetUnfilled<TInput>(Orders<TInput> leg, int i)
        where TInput : IUnit => leg.Order[i] - leg.Filled(i, leg.Order[i]).AmountIn;

    /// <summary>Returns the paths on which the chain is up and both venues are trading.</summary>
    private Mask IsOpen(int i) => FirstSales.IsUp[i] & SecondSales.IsUp[i] & ChainIsUp[i];

    /// <summary>Executes the sales in equal slices and returns the legs of one slice.</summary>
    private SaleLegs ExecuteSales(int i, in VenueLadders first, in VenueLadders second, Vec slices)
    {
        var isOpen = IsOpen(i);
        Vec order = Vec.Where(IsUp[i], Sell[i]) / slices;
        var spot = Spot[i];
        var coinsPerDollar = 1 / IntermediatePrice[i];
        var firstGamma = 1 - FirstSales.Fee[i];
        var secondGamma = 1 - SecondSales.Fee[i];
        Vec afterMargin = 1 - p.Margin;
        var legs = default(SaleLegs);
        var intermediate = Vec.Zero;
        if ((order > 0).Any)
        {
            var maxOutput = second.Sells.Capacity / (coinsPerDollar * secondGamma);
            var (net, value) = FillWithinLimit(first.Sells, order * firstGamma, maxOutput);
            order = Vec.Select(net < order * firstGamma, net / firstGamma, order);
            intermediate = value * coinsPerDollar;
            var netIntermediate = intermediate * secondGamma;
            legs = new SaleLegs(net, value, netIntermediate, second.Sells.AmountOut(netIntermediate));
        }

        var paid = legs.SecondOut * afterMargin * slices;
        order = OrderSchedule.RoundFill(order * slices, Sell[i]);
        FirstSales.Order[i] = order + Vec.Where(isOpen, Vec.Max(BaseToClose[i], 0));
        SecondSales.Order[i] = intermediate * slices + Vec.Where(isOpen, Vec.Max(IntermediateToClose[i], 0));
        SoldBase[i] = order;
        Proceeds[i] = paid;
        SellFill[i] = OrderFill.Share(order, Sell[i]);
        AverageSellPrice[i] = Vec.Select(order > 0, paid / order, spot * (1 - Fee[i]));
        BaseInventory[i] += order;
        Cash[i] -= paid;
        return legs;
    }

    private void ExecutePurchases(int i, in VenueLadders first, in VenueLadders second, in SaleLegs sale, Vec slices)
    {
        var isOpen = IsOpen(i);
        var order = Vec.Where(IsUp[i], Buy[i]) / slices;
        var spot = Spot[i];
        var coinPrice = IntermediatePrice[i];
        var firstGamma = 1 - FirstSales.Fee[i];
        var secondGamma = 1 - SecondSales.Fee[i];
        Vec afterMargin = 1 - p.Margin;
        Vec intermediate = 0;
        Vec paid = 0;
        if ((order > 0).Any)
        {
            var net = Vec.Min(order * secondGamma, sale.SecondOut + second.Buys.Capacity);
            var intermediateCoins = second.BuyAfterSale(sale.SecondIn, sale.SecondOut, net);
            var maxOutput = (sale.FirstOut + first.Buys.Capacity) / (firstGamma * coinPrice);
            var isOver = intermediateCoins > maxOutput;
            if (isOver.Any)
            {
                net = Vec.Select(isOver, second.CostAfterSale(sale.SecondIn, sale.SecondOut, maxOutput), net);
                intermediateCoins = Vec.Min(intermediateCoins, maxOutput);
            }

            order = Vec.Select(net < order * secondGamma, net / secondGamma, order);
            intermediate = intermediateCoins * coinPrice;
            paid = first.BuyAfterSale(sale.FirstIn, sale.FirstOut, intermediate * firstGamma) * afterMargin;
        }

        order = OrderSchedule.RoundFill(order * slices, Buy[i]);
        intermediate *= slices;
        paid *= slices;

        var owed = Vec.Where(isOpen, Vec.Max(-BaseToClose[i], 0)) * FirstSales.Spot[i] / firstGamma;
        FirstPurchases.Order[i] = intermediate + owed;
        var intermediateOwed = Vec.Where(isOpen, Vec.Max(-IntermediateToClose[i], 0));
        SecondPurchases.Order[i] = order + intermediateOwed * SecondSales.Spot[i] / secondGamma;
        SpentQuote[i] = order;
        BoughtBase[i] = paid;
        BuyFill[i] = OrderFill.Share(order, Buy[i]);
        AverageBuyPrice[i] = Vec.Select(paid > 0, order / paid, spot / (1 - Fee[i]));
        BaseInventory[i] -= paid;
        Cash[i] += order;
        var sellSlippage = OrderFill.Shortfall(SoldBase[i] * spot, Proceeds[i]);
        Slippage[i] = Vec.Max(sellSlippage, OrderFill.Shortfall(order, paid * spot));
    }

    /// <summary>Returns the net input that can be filled and its output, given a cap on the output.</summary>
    private static (Vec Net, Vec Output) FillWithinLimit(in LiquidityLadder ladder, Vec input, Vec maxOutput)
    {
        var net = Vec.Min(input, ladder.Capacity);
        var output = ladder.AmountOut(net);
        var isOver = output > maxOutput;
        return isOver.None
            ? (net, output)
            : (Vec.Select(isOver, LadderRoute.InputFor(ladder, maxOutput), net), Vec.Min(output, maxOutput));
    }

    /// <summary>Publishes the route's depths, net of all fees, including those charged after the first hop.</summary>
    private void PublishDepths(
        bool isSell, int i, in LiquidityLadder from, in LiquidityLadder to, Vec exchangeRate, Vec afterFees)
    {
        Span<Vec> inputs = stackalloc Vec[LiquidityLadder.ExtendedBins];
        var roots = isSell ? LiquidityLadder.SellRoots : LiquidityLadder.BuyRoots;
        LadderRoute.InputsUntil(from, to, exchangeRate, roots, inputs);
        Lane depths = isSell ? SellDepths : BuyDepths;
        for (var point = 0; point < inputs.Length; point++)
        {
            depths[point, i] = inputs[point] * afterFees;
        }
    }

    /// <summary>The net input and the output of a sale at the first venue and at the second venue.</summary>
    private readonly record struct SaleLegs(Vec FirstIn, Vec FirstOut, Vec SecondIn, Vec SecondOut);

    /// <summary>The sell ladder and the buy ladder of a venue.</summary>
    private readonly ref struct VenueLadders(Orders<Token> sales, Orders<Usd> purchases, int i, Span<Vec> memory)
    {
        /// <summary>Number of vectors of scratch memory needed for both ladders.</summary>
        public const int MemorySize = 2 * LiquidityLadder.ExtendedMemorySize;

        private const double SmallTradeShare = 1e-9;

        public LiquidityLadder Sells { get; } = sales.Ladder(i, memory[..LiquidityLadder.ExtendedMemorySize]);

        public LiquidityLadder Buys { get; } = purchases.Ladder(i, memory[LiquidityLadder.ExtendedMemorySize..]);

        /// <summary>Reduces both ladders to the route's share of the depth.</summary>
        public void KeepShare(VenueClaims claims, int vector)
        {
            Sells.Scale(claims.SaleClaim.GetShare(vector));
            Buys.Scale(claims.PurchaseClaim.GetShare(vector));
        }

        /// <summary>
        /// Returns the coins that a net value buys after earlier sales of <paramref name="sold"/> coins for
        /// <paramref name="paid"/> have lowered the price. The purchase first reverses those sales.
        /// </summary>
        public Vec BuyAfterSale(Vec sold, Vec paid, Vec value)
        {
            var reversed = Vec.Min(value, paid);
            var returned = Vec.Zero;
            if ((reversed > 0).Any)
            {
                // For amounts that are tiny relative to the depth, the difference is lost in rounding, so use the
                // marginal price.
                var root = Sells.RootAfter(sold);
                var linearEstimate = reversed * root * root;
                var ladderAmount = Vec.Max(sold - LadderRoute.InputFor(Sells, paid - reversed), 0);
                var isSmall = linearEstimate < SmallTradeShare * Sells.Filled[^1];
                returned = Vec.Select(isSmall, linearEstimate, ladderAmount);
            }

            return Vec.Where(reversed > 0, returned) + Buys.AmountOut(value - reversed);
        }

        /// <summary>
        /// Returns the net value needed to buy a number of coins, up to the available depth. This is the inverse of
        /// <see cref="BuyAfterSale"/>.
        /// </summary>
        public Vec CostAfterSale(Vec sold, Vec paid, Vec coins)
        {
            var reversed = Vec.Min(coins, sold);
            return paid - Sells.AmountOut(sold - reversed) + LadderRoute.InputFor(Buys, coins - reversed);
        }
    }
}
