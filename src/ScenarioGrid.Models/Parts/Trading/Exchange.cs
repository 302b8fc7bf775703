using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>What routers, lenders, oracles and attackers find where they trade: where orders go, what became of them,
/// and how deep it is.</summary>
/// <remarks>
/// <para>Depths are net of fee, taken from the spot at the end of the tick. Between two of them a reader takes
/// liquidity as constant, as <see cref="LiquidityLadder"/> has it. Every sender has the same share of his order filled,
/// at the average price of all, see <see cref="OrderFill"/>.</para>
/// </remarks>
/// <param name="isLadder">True where the depths tell how deep it is, false for a constant product, whose reserves
/// do.</param>
/// <param name="arbitrageLag">Ticks until arbitrageurs answer an order, or -1.</param>
public sealed class Exchange(bool isLadder, int arbitrageLag = 1) : Part
{
    private const double MultipleMin = 1e-6, MultipleMax = 1e6;

    /// <summary>Market price.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Realised volatility of the market.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility");

    /// <summary>Multiple of the liquidity that comes with the regime of the market.</summary>
    public Lane<Number> MarketLiquidity { get; } = Lane.Input<Number>("market.liquidityScale", absent: 1);

    /// <summary>1 while the chain that settles is up; 1 without a chain.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on trading is stopped: no order is filled or settled, and no liquidity moves in or out of a
    /// pool; makers of a book still change what they will quote.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Base to sell in this tick.</summary>
    public Lane<Token> Sell { get; } = Lane.Inbox<Token>();

    /// <summary>Quote to spend on base in this tick.</summary>
    public Lane<Usd> Buy { get; } = Lane.Inbox<Usd>();

    /// <summary>Liquidity that shocks leave, as a multiple of what there would be; limited to [1e-6, 1e6].</summary>
    public Lane<Number> LiquidityMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Base held: in a pool, and behind the asks of a book.</summary>
    [Holds("base")] [Bounds(0)] public Lane<Token> ReserveBase { get; } = Lane.Output<Token>();

    /// <summary>Quote held: in a pool, and behind the bids of a book.</summary>
    [Holds("usd")] [Bounds(0)] public Lane<Usd> ReserveQuote { get; } = Lane.Output<Usd>();

    /// <summary>Price before fee at the end of the tick: the marginal one of a pool; of a book the middle of the best
    /// bid and ask, or the makers' price where one is missing.</summary>
    public Lane<UsdPerToken> Spot { get; } = Lane.Output<UsdPerToken>(1);

    /// <summary>Average price of the orders that sold; the best price after the fee where none did.</summary>
    public Lane<UsdPerToken> AverageSellPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Average price of the orders that bought; the best price with the fee where none did.</summary>
    public Lane<UsdPerToken> AverageBuyPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Share of the base offered by orders that was sold in this tick, the same for every sender; 0 where none
    /// was offered.</summary>
    [Bounds(0, 1)] public Lane<Fraction> SellFill { get; } = Lane.Output<Fraction>();

    /// <summary>Share of the quote offered by orders that was spent in this tick, in the same way.</summary>
    [Bounds(0, 1)] public Lane<Fraction> BuyFill { get; } = Lane.Output<Fraction>();

    /// <summary>Base sold by orders in this tick.</summary>
    [Bounds(0)] public Lane<Token> SoldBase { get; } = Lane.Output<Token>();

    /// <summary>Quote paid out for it.</summary>
    [Bounds(0)] public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>();

    /// <summary>Quote spent by orders in this tick.</summary>
    [Bounds(0)] public Lane<Usd> SpentQuote { get; } = Lane.Output<Usd>();

    /// <summary>Base paid out for it.</summary>
    [Bounds(0)] public Lane<Token> BoughtBase { get; } = Lane.Output<Token>();

    /// <summary>1 while orders are taken: 0 while trading is stopped, the chain is down or the breaker of a pool is
    /// open, and without its sequencer for a book that has no pool.</summary>
    [Called("share of time open")]
    [Bounds(0, 1)] public Lane<Fraction> IsUp { get; } = Lane.Output<Fraction>(1, Over.Mean);

    /// <summary>Ticks until a sender of an earlier stage can read the result of its order.</summary>
    public Lane<Count> Latency { get; } = Lane.Output<Count>(1);

    /// <summary>Ticks until arbitrageurs answer an order: 0 where they do before anybody sees its price, -1 where
    /// nobody does.</summary>
    public Lane<Count> ArbitrageLag { get; } = Lane.Output<Count>(arbitrageLag);

    /// <summary>0 for a constant product, whose reserves tell its depth; 1 where the ladder of depths does.</summary>
    public Lane<Number> Curve { get; } = Lane.Output<Number>(isLadder ? 1 : 0);

    /// <summary>Base that sellers may bring, net of fee, until the best price is 10, 50, 100, 200 and 1000 bps below
    /// the spot, and at 1/1.25, 1/2 and 1/10 of it; 0 for a constant product.</summary>
    [Bounds(0)] public Lane<Token> SellDepths { get; } = Lane.Output<Token>(rows: LiquidityLadder.Points);

    /// <summary>Quote that buyers may bring, net of fee, until the best price is as many bps above the spot, and at
    /// 1.25, 2 and 10 times of it; 0 for a constant product.</summary>
    [Bounds(0)] public Lane<Usd> BuyDepths { get; } = Lane.Output<Usd>(rows: LiquidityLadder.Points);

    /// <summary>Base that came in; what passes straight through to another is left out.</summary>
    [Enters("base")] public Lane<Token> BaseIn { get; } = Lane.Output<Token>();

    /// <summary>Base that went out, in the same way.</summary>
    [Leaves("base")] public Lane<Token> BaseOut { get; } = Lane.Output<Token>();

    /// <summary>Quote that came in, in the same way.</summary>
    [Enters("usd")] public Lane<Usd> QuoteIn { get; } = Lane.Output<Usd>();

    /// <summary>Quote that went out, in the same way.</summary>
    [Leaves("usd")] public Lane<Usd> QuoteOut { get; } = Lane.Output<Usd>();

    /// <summary>Net buying by orders and users, for markets that answer to it.</summary>
    public Lane<Usd> NetFlow { get; } = Lane.Push<Usd>("market.netFlow");

    /// <summary>Volume of orders and users, and of arbitrageurs at a pool; what crosses is counted once for each
    /// side.</summary>
    [Bounds(0)] public Lane<Usd> Volume { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Fees: those of a book, and those that stayed in a pool, arbitrageurs' fees among them.</summary>
    [Bounds(0)] public Lane<Usd> Fees { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Largest shortfall of what orders got against the spot before them, fee included: of those that sold or
    /// of those that bought.</summary>
    [Bounds(0, 1)] [OnlyWith(nameof(SoldBase))] [OnlyWith(nameof(SpentQuote))]
    public Lane<Fraction> Slippage { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Where the chain makes blocks and trading is not stopped.</summary>
    public Mask IsOpen(int i) => (ChainIsUp[i] >= 0.5) & (Halted[i] < 0.5);

    /// <summary>Tells what a tick brought in and out.</summary>
    public void Publish(int i, in Flows flows)
    {
        (BaseIn[i], BaseOut[i]) = (flows.BaseIn, flows.BaseOut);
        (QuoteIn[i], QuoteOut[i]) = (flows.QuoteIn, flows.QuoteOut);
        (Volume[i], Fees[i]) = (flows.Volume, flows.Fees);
    }

    /// <summary>Multiple of the liquidity that shocks and regime leave together.</summary>
    public Vec LiquidityWanted(int i) =>
        Vec.Clamp(LiquidityMultiple[i] * MarketLiquidity[i], MultipleMin, MultipleMax);

    /// <summary>Tells every sender what became of his order, from the best prices, which the next seller gets and the
    /// next buyer pays, and those before the sales and the purchases; returns the share that sellers lost.</summary>
    public Vec Settle(int i, Fill sold, Fill bought, (Vec Bid, Vec Ask) best, (Vec Sale, Vec Purchase) before)
    {
        if ((sold.In + sold.Out + bought.In + bought.Out > 0).None)
        {
            SoldBase[i] = Proceeds[i] = SpentQuote[i] = BoughtBase[i] = SellFill[i] = BuyFill[i] = Slippage[i] = 0;
            (AverageSellPrice[i], AverageBuyPrice[i]) = best;
            return 0;
        }

        (SoldBase[i], Proceeds[i]) = (sold.In, sold.Out);
        (SpentQuote[i], BoughtBase[i]) = (bought.In, bought.Out);
        SellFill[i] = OrderFill.Share(sold.In, Sell[i]);
        BuyFill[i] = OrderFill.Share(bought.In, Buy[i]);
        AverageSellPrice[i] = Vec.Select(sold.In > 0, sold.Out / sold.In, best.Bid);
        AverageBuyPrice[i] = Vec.Select(bought.Out > 0, bought.In / bought.Out, best.Ask);
        var lost = OrderFill.Shortfall(sold.In * before.Sale, sold.Out);
        Slippage[i] = Vec.Max(lost, OrderFill.Shortfall(bought.In, bought.Out * before.Purchase));
        return lost;
    }
}

/// <summary>What a side of a tick's orders gave and got.</summary>
public readonly record struct Fill(Vec In, Vec Out)
{
    /// <summary>The part of one sender, where all were filled alike.</summary>
    public Fill Of(Vec own, Vec others)
    {
        var share = Vec.Where(own > 0, own / (own + others));
        return new Fill(In * share, Out * share);
    }
}

/// <summary>What went in and out of a venue, while a tick is made.</summary>
public struct Flows
{
    public Vec BaseIn;
    public Vec BaseOut;
    public Vec QuoteIn;
    public Vec QuoteOut;
    public Vec Volume;
    public Vec Fees;

    /// <summary>Books a change of the base held: in where it is above 0, else out.</summary>
    public void AddBase(Vec change)
    {
        var more = Vec.Max(change, 0);
        BaseIn += more;
        BaseOut += more - change;
    }

    /// <summary>Books a change of the quote held in the same way.</summary>
    public void AddQuote(Vec change)
    {
        var more = Vec.Max(change, 0);
        QuoteIn += more;
        QuoteOut += more - change;
    }
}
