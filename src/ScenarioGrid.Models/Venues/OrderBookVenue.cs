using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Venues;

/// <summary>A limit order book whose makers follow the market late, widen, and withdraw when it falls.</summary>
/// <remarks>
/// <para>Per path and tick, d(j) the distance of a level from the best one:</para>
/// <code>
/// quotes    anchor (1 +- half-spread) (1 +- d(j)); the anchor is the market price makerLatency ago
/// snipe     quotes that the market has passed meanwhile are taken: the makers' loss
/// </code>
/// <para>Shapes: every lane is [paths], Asks and Bids [levels x paths]. This is the hybrid venue without its pool; the
/// reserves are what stands behind the quotes.</para>
/// <para>Source: see <see cref="OrderBook"/>.</para>
/// </remarks>
[Component("order-book-venue", Family.Venues)]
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
