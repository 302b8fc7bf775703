using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>A limit order book whose makers follow the market late, widen, and withdraw when it falls.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds, market price p, volatility s, calm volatility s0:</para>
/// <code>
/// depth     ln D follows -withdrawalByVolatility (s/s0 - 1)+ - withdrawalByDrawdown drawdown + ln multiple,
///           at withdrawalRate downwards and returnRate upwards
/// refill    q(j) += (1 - exp(-ln 2/refillHalfLife D h)) (calm q(j) D - q(j))
/// quotes    anchor (1 +- half-spread) (1 +- d(j)); the anchor is the market price makerLatency ago
/// snipe     quotes that the market has passed meanwhile are taken: the makers' loss
/// match     orders, then users: buys and sells cross at the mid, the rest walks down the levels
/// settle    each tick's matches fail to settle with a probability that rises with volatility and latency
/// </code>
/// <para>Shapes: every lane is [paths], Asks and Bids [levels x paths]. This is the hybrid venue without its pool; the
/// reserves are what stands behind the quotes.</para>
/// <para>Source: see <see cref="Parts.Trading.OrderBook"/>.</para>
/// </remarks>
[Component("order-book-venue")]
public sealed class OrderBookVenue : Venue
{
    public OrderBookVenue(Parameters p)
        : base(new Exchange(isLadder: true)) => OrderBook = new OrderBook(p, Exchange, capital: 1);

    /// <summary>Parameters of the book.</summary>
    public sealed record Parameters : BookParameters;

    /// <summary>The book.</summary>
    public OrderBook OrderBook { get; }

    protected override void Start(in Tick tick, int i)
    {
        OrderBook.Start(i);
        OrderBook.Publish(tick, i);
    }

    protected override void Begin(in Tick tick) => OrderBook.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        OrderBook.Open(i);
        OrderBook.Trade(tick, i);
        OrderBook.Close(tick, i);
    }
}
