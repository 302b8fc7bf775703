using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues.Parts;

namespace ScenarioGrid.Models.Venues;

/// <summary>
/// A limit order book whose market makers follow the market price with a delay, widen their spread when volatility
/// rises, and withdraw when the price falls.
/// </summary>
/// <remarks>
/// <para>
/// Market makers quote around the anchor, which is the market price as it was makerLatency ago. Level j lies at the
/// relative distance d(j) from the best level.
/// </para>
/// <code>
/// ask(j) = anchor * (1 + half-spread) * (1 + d(j))
/// bid(j) = anchor * (1 - half-spread) * (1 - d(j))
/// </code>
/// <para>
/// Arbitrageurs take (snipe) the stale quotes that the market price has moved through, at the market makers' loss. The
/// venue's reserves are the assets that back the quotes. It is a <c>hybrid-venue</c> without the pool. For a book
/// that is known only by a depth table or its depth at 2 %, use <c>aggregator-venue</c>.
/// </para>
/// <para>Source: see <see cref="OrderBook"/>.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   book: {kind: order-book-venue, market: eth, liquidity: 50M USD,
///     halfSpread: 1 bps}
/// </code></example>
[Component("order-book-venue", Family.Venues)]
[Slot(
    "gateway",
    "Service through which market makers update their quotes. Its delay makes the quotes stale and wider. During "
    + "its outage, quotes that are taken are not replaced. Takers do not use it.")]
[Slot(
    "sequencer",
    "Operator of the order book, which matches no orders while it is down. Its quotes are then removed. Only "
    + "outages pass, and not delays or false data.")]
[MainParameters(
    "liquidity", "halfSpread", "takerFee", "depthPower", "refillHalfLife", "makerLatency", "withdrawalByDrawdown",
    "withdrawalByVolatility", "tickSize", "matching")]
[MainMeasures("slippage", "depth", "quotedHalfSpread", "timeWithoutQuotes")]
public sealed class OrderBookVenue : Venue
{
    public OrderBookVenue(Parameters p)
        : base(new VenuePorts(isLadder: true)) => OrderBook = new OrderBook(p, VenuePorts, capital: 1);

    /// <summary>Parameters of the book.</summary>
    public sealed record Parameters : BookParameters;

    /// <summary>The order book.</summary>
    public OrderBook OrderBook { get; }

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) => OrderBook.GetTickLimits(blockSeconds);

    protected override void Start(in Tick tick, int i)
    {
        OrderBook.Start(i);
        OrderBook.Publish(tick, i);
        VenuePorts.PublishInitialDepth(i);
    }

    protected override void BeginTick(in Tick tick) => OrderBook.Begin(tick);

    protected override void Quote(in Tick tick, int i)
    {
        OrderBook.Open(tick, i);
        OrderBook.Quote(i);
    }

    protected override void Step(in Tick tick, int i)
    {
        OrderBook.Resume(i);
        OrderBook.Trade(tick, i);
        OrderBook.Close(tick, i);
    }
}
