using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Markets;

/// <summary>Traders who do not know more than the market and send their orders to a router: a stream of buys and sells
/// that grows with volatility and leans to one side when the price falls.</summary>
/// <remarks>
/// <para>Per path and tick, N the mean number of trades of a side on a calm day:</para>
/// <code>
/// lean   = clip(lean + panic drawdown, -1, 1)
/// buys   ~ Poisson(N (1 - lean) activity),   sells ~ Poisson(N (1 + lean) activity)
/// cost   = what was given - what came back, at the market price
/// </code>
/// <para>Activity and sizes are those of the users of a venue, the sizes cut by the depth of a pool of this
/// liquidity. Users of a venue trade there and nowhere else; these go where the router sends them, within its
/// slippage limit for users, and give up when they have waited too long. Their gas bids for the blocks of their chain,
/// where it is named; that of a venue's users is part of the chain's usual demand.</para>
/// <para>Shapes: every lane is [paths]. Assumes that what waits at the router does not keep anybody from sending
/// more.</para>
/// <para>Source: own model; self-excitation after Hawkes (1971).</para>
/// </remarks>
[Component("order-flow", Family.Markets)]
public sealed class OrderFlow(OrderFlow.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Value traded on a calm day, both sides together (own assumption).</summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerSecond> Volume { get; init; } = new(20e6 / 86_400);

        /// <summary>Gas of a trade, 120k (swap).</summary>
        [Bounds(0, 1e7)] public Quantity<Gas> TradeGas { get; init; } = new(120_000);

        /// <summary>Liquidity of a pool by whose depth traders cut their largest trades.</summary>
        [Bounds(1e3, 1e11)] public Quantity<Usd> Liquidity { get; init; } = new(1e8);

        /// <summary>Share by which sells exceed the mean of both sides, and buys fall short of it; below 0 the other
        /// way round.</summary>
        [Bounds(-1, 1)] public Quantity<Fraction> Lean { get; init; } = new(0);

        /// <summary>What a fall from the peak by one adds to it (own assumption).</summary>
        [Bounds(0, 10)] public Quantity<Number> Panic { get; init; } = new(0.5);

        /// <summary>How large trades are, and when they come.</summary>
        public UserParameters Users { get; init; } = new();
    }

    /// <summary>Who sends the orders.</summary>
    public Users Users { get; } = new(p.Users);

    /// <summary>Market price.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Realised volatility of the market.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility");

    /// <summary>Fall of the market price from its peak.</summary>
    public Lane<Fraction> Drawdown { get; } = Lane.Input<Fraction>("market.drawdown");

    /// <summary>Base of users that venues took in the last tick.</summary>
    public Lane<Token> SoldBase { get; } = Lane.Input<Token>("router.userSoldBase");

    /// <summary>Quote paid out for it.</summary>
    public Lane<Usd> Proceeds { get; } = Lane.Input<Usd>("router.userProceeds");

    /// <summary>Quote of users that venues took in the last tick.</summary>
    public Lane<Usd> SpentQuote { get; } = Lane.Input<Usd>("router.userSpentQuote");

    /// <summary>Base paid out for it.</summary>
    public Lane<Token> BoughtBase { get; } = Lane.Input<Token>("router.userBoughtBase");

    /// <summary>Base to sell in this tick.</summary>
    public Lane<Token> Sell { get; } = Lane.Push<Token>("router.userSell");

    /// <summary>Quote to spend in this tick.</summary>
    public Lane<Usd> Buy { get; } = Lane.Push<Usd>("router.userBuy");

    /// <summary>Gas of the tick's trades.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>Market price of the last tick, and of the one before: the trades that are told of now are of
    /// that.</summary>
    public Lane<UsdPerToken> PricesBefore { get; } = Lane.State<UsdPerToken>(rows: 2);

    /// <summary>Value that traders want to trade.</summary>
    [Bounds(0)] public Lane<Usd> Wanted { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value of what was traded.</summary>
    [Bounds(0)] public Lane<Usd> Traded { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>What trades lost against the market price: fees, slippage, and prices that were behind. Below 0 where
    /// venues were behind in the traders' favour.</summary>
    public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i) => PricesBefore[0, i] = PricesBefore[1, i] = MarketPrice[i];

    protected override void Begin(in Tick tick) => Users.Begin(tick, 0.5 * p.Liquidity, 0.5 * p.Volume * tick.Seconds);

    protected override void Step(in Tick tick, int i)
    {
        Settle(i);
        var lean = Vec.Clamp(p.Lean + p.Panic * Drawdown[i], -1.0, 1);
        var trades = Users.Ask(tick, i, !default(Mask), MarketVolatility[i], out var bought, out var sold, lean);
        GasUsed[i] = trades * p.TradeGas;
        Buy[i] = bought;
        Sell[i] = sold / MarketPrice[i];
        Wanted[i] = bought + sold;
    }

    /// <summary>What became of earlier orders.</summary>
    private void Settle(int i)
    {
        var price = PricesBefore[1, i];
        (PricesBefore[1, i], PricesBefore[0, i]) = (PricesBefore[0, i], MarketPrice[i]);
        Vec given = SoldBase[i] * price, spent = SpentQuote[i];
        Traded[i] = given + spent;
        Cost[i] = given - Proceeds[i] + spent - BoughtBase[i] * price;
    }
}
