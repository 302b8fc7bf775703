using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>
/// A limit order book whose market makers follow the market price with a delay, widen their spread when volatility
/// rises, and withdraw when the price falls.
/// </summary>
/// <remarks>
/// <para>Per path and tick, where d(j) is the distance of level j from the best level:</para>
/// <code>
/// quotes    anchor (1 +- half-spread) (1 +- d(j)); the anchor is the market price makerLatency ago
/// snipe     arbitrageurs take the stale quotes that the market price has moved through, at the market makers' loss
/// </code>
/// <para>
/// Every lane has one value per path, except the asks and bids, which have one per level and path. This is the hybrid
/// venue without its pool. The reserves are the assets that back the quotes.
/// </para>
/// <para>Source: see <see cref="OrderBook"/>.</para>
/// </remarks>
[Component("order-book-venue", Family.Venues)]
public sealed class OrderBookVenue : Venue
{
    public OrderBookVenue(Parameters p)
        : base(new VenuePorts(isLadder: true)) => OrderBook = new OrderBook(p, VenuePorts, capital: 1);

    /// <summary>Parameters of the book.</summary>
    public sealed record Parameters : BookParameters;

    /// <summary>The order book.</summary>
    public OrderBook OrderBook { get; }

    protected override void Start(in Tick tick, int i)
    {
        OrderBook.Start(i);
        OrderBook.Publish(tick, i);
    }

    protected override void BeginTick(in Tick tick) => OrderBook.Begin(tick);

    protected override void Step(in Tick tick, int i)
    {
        OrderBook.Open(i);
        OrderBook.Trade(tick, i);
        OrderBook.Close(tick, i);
    }
}
