using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Markets;

/// <summary>
/// Orders that uninformed (noise) traders send to a router. The flow of buys and sells grows with volatility and shifts
/// towards selling when the price falls.
/// </summary>
/// <remarks>
/// <para>
/// The equations apply to each path and tick. N is the mean number of trades per side, which rises with volatility, at
/// busy times of day and after other trades.
/// </para>
/// <code>
/// imbalance = clamp(sellImbalance + drawdownSensitivity * drawdown, -1, 1)
/// buys      ~ Poisson(N * (1 - imbalance))
/// sells     ~ Poisson(N * (1 + imbalance))
/// cost      = market value paid - market value received + gas
/// </code>
/// <para>
/// Activity and trade sizes are modelled as for a venue's own traders, with sizes capped by the depth of a pool of the
/// given liquidity. A venue's own traders use only that venue. These traders go wherever the router sends them, within
/// its slippage limit for users, and cancel orders that wait too long. If a chain is connected, their gas adds to its
/// demand for block space. The gas of a venue's own traders is part of the chain's background demand instead.
/// </para>
/// <para>
/// The model assumes that a backlog at the router does not deter new orders.
/// </para>
/// <para>Source: developed for this project. The self-exciting activity follows Hawkes (1971).</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   book: {kind: order-book-venue, market: eth}
///   router: {kind: optimal-router, venues: [pool, book]}
///   traders: {kind: order-flow, market: eth, router: router, volume: 20M USD/d,
///     tradeSize: 1000 USD}
/// </code></example>
[Component("order-flow", Family.Markets)]
[SameInstance("market", "router/market")]
[Slot(
    "chain",
    "Chain on which the traders send their orders. They pay for its gas, add to its demand, and send nothing while it "
    + "is halted. Without it, trades need no gas.")]
[Slot(
    "market",
    "Market of the token that users trade. Its volatility raises the volume, and its drawdown the share of sales. "
    + "It must be the router's market.")]
[Slot(
    "router",
    "Router that receives the orders. Its fees and price impact are the traders' cost. Orders rank behind "
    + "liquidations, and wait or are cancelled if they cannot be filled. Cancelled orders cost nothing.")]
[MainParameters(
    "volume", "tradeSize", "sellImbalance", "drawdownSensitivity", "volumeElasticity", "excitation",
    "intradayAmplitude", "tradeGas")]
[MainMeasures("cost", "traded", "requestedVolume")]
public sealed class OrderFlow(OrderFlow.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>Trading volume on a calm day, for buys and sells together (assumed, not calibrated).</summary>
        [Bounds(0, 1e9)] public Quantity<UsdPerSecond> Volume { get; init; } = new(20e6 / 86_400);

        /// <summary>Gas used by one trade. The default of 120k is that of a swap.</summary>
        [Bounds(0, 1e7)] public Quantity<Gas> TradeGas { get; init; } = new(120_000);

        /// <summary>Liquidity of a reference pool whose depth caps the size of trades.</summary>
        [Bounds(1e3, 1e11)] public Quantity<Usd> Liquidity { get; init; } = new(1e8);

        /// <summary>
        /// Sell imbalance: the share by which sells exceed, and buys fall short of, the mean of both sides. A negative
        /// value means more buys than sells.
        /// </summary>
        [Bounds(-1, 1)] public Quantity<Fraction> SellImbalance { get; init; } = new(0);

        /// <summary>
        /// Increase in the sell imbalance per unit of drawdown from the price peak (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 10)] public Quantity<Number> DrawdownSensitivity { get; init; } = new(0.5);

        /// <summary>Parameters of the traders' order sizes and arrival times.</summary>
        public NoiseTraderParameters NoiseTraders { get; init; } = new();
    }

    /// <summary>The noise traders that send the orders.</summary>
    public NoiseTraders NoiseTraders { get; } = new(p.NoiseTraders);

    /// <summary>Cost of gas.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsOperating { get; } = FlagLane.Input("chain.isOperating", fallback: true);

    /// <summary>Market price.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price");

    /// <summary>Realised volatility of the market.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility");

    /// <summary>Fall of the market price from its peak.</summary>
    public Lane<Fraction> Drawdown { get; } = Lane.Input<Fraction>("market.drawdown");

    /// <summary>Base tokens that venues bought from the traders in the previous tick.</summary>
    public Lane<Token> SoldBase { get; } = Lane.Input<Token>("router.userSoldBase");

    /// <summary>Quote that the traders received for their sales in the previous tick.</summary>
    public Lane<Usd> Proceeds { get; } = Lane.Input<Usd>("router.userProceeds");

    /// <summary>Quote that the traders spent at venues in the previous tick.</summary>
    public Lane<Usd> SpentQuote { get; } = Lane.Input<Usd>("router.userSpentQuote");

    /// <summary>Base tokens that the traders received for their purchases in the previous tick.</summary>
    public Lane<Token> BoughtBase { get; } = Lane.Input<Token>("router.userBoughtBase");

    /// <summary>Base to sell in this tick.</summary>
    public Lane<Token> Sell { get; } = Lane.Push<Token>("router.userSell");

    /// <summary>Quote to spend in this tick.</summary>
    public Lane<Usd> Buy { get; } = Lane.Push<Usd>("router.userBuy");

    /// <summary>Part of the sales that is spread over the tick, which is all of them.</summary>
    public Lane<Token> SellSteady { get; } = Lane.Push<Token>("router.userSellSteady");

    /// <summary>Part of the purchases that is spread over the tick, which is all of them.</summary>
    public Lane<Usd> BuySteady { get; } = Lane.Push<Usd>("router.userBuySteady");

    /// <summary>Gas of the tick's trades.</summary>
    public Lane<Gas> GasUsed { get; } = Lane.Push<Gas>("chain.protocolGas");

    /// <summary>
    /// Market prices one and two ticks ago. The fills that the router reports now belong to orders sent two ticks ago.
    /// </summary>
    public Lane<UsdPerToken> PreviousPrices { get; } = Lane.State<UsdPerToken>(rows: 2);

    /// <summary>Value of the orders that the traders send.</summary>
    [Bounds(0)] public Lane<Usd> RequestedVolume { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Value of the orders that were filled.</summary>
    [Bounds(0)] public Lane<Usd> Traded { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Execution cost of the trades relative to the market price, from fees, slippage, stale venue prices and gas. It
    /// is negative if stale prices favoured the traders.
    /// </summary>
    public Lane<Usd> Cost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    protected override void Start(in Tick tick, int i)
    {
        PreviousPrices[0, i] = MarketPrice[i];
        PreviousPrices[1, i] = MarketPrice[i];
    }

    protected override void BeginTick(in Tick tick) =>
        NoiseTraders.Begin(tick, 0.5 * p.Liquidity, 0.5 * p.Volume * tick.Seconds);

    protected override void Step(in Tick tick, int i)
    {
        Settle(i);
        var imbalance = Vec.Clamp(p.SellImbalance + p.DrawdownSensitivity * Drawdown[i], -1.0, 1);
        var trades = NoiseTraders.DrawOrders(
            tick, i, open: ChainIsOperating[i], MarketVolatility[i], out var bought, out var sold, imbalance);
        GasUsed[i] = trades * p.TradeGas;
        Cost[i] += trades * GasCost.Compute(i, p.TradeGas);
        Buy[i] = bought;
        Sell[i] = sold / MarketPrice[i];
        BuySteady[i] = Buy[i];
        SellSteady[i] = Sell[i];
        RequestedVolume[i] = bought + sold;
    }

    /// <summary>Records the volume and cost of the fills of earlier orders.</summary>
    private void Settle(int i)
    {
        var price = PreviousPrices[1, i];
        PreviousPrices[1, i] = PreviousPrices[0, i];
        PreviousPrices[0, i] = MarketPrice[i];
        var soldValue = SoldBase[i] * price;
        var spent = SpentQuote[i];
        Traded[i] = soldValue + spent;
        Cost[i] = soldValue - Proceeds[i] + spent - BoughtBase[i] * price;
    }
}
