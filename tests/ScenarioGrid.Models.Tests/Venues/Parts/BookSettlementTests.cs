using static ScenarioGrid.Models.Tests.Venues.OrderBookVenueTests;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

public class BookSettlementTests
{
    [Fact]
    public void A_failed_settlement_leaves_the_order_unfilled()
    {
        var (venue, harness) = Make(Quiet with { SettlementFailure = new(1) });
        harness.Set(venue.VenuePorts.Sell, 10).Step();
        Assert.Equal(0, Value(venue.VenuePorts.SoldBase) + Value(venue.VenuePorts.Proceeds));
    }

    [Fact]
    public void The_failure_rate_includes_price_moves_beyond_the_margin()
    {
        const int Paths = 20_000;
        var p = Quiet with
        {
            SettlementLatency = new(3600), SettlementMargin = new(0.02), SettlementFailure = new(0.01),
        };
        var (venue, harness) = Make(p, Paths);
        harness.Set(venue.VenuePorts.MarketVolatility, 1.5).Set(venue.VenuePorts.Sell, 1).Step();
        var stdDev = 1.5 * Math.Sqrt(1.0 / 8760);
        var expected = 1 - 0.99 * (1 - 2 * Gaussian.Cdf(-0.02 / stdDev));
        var share = venue.VenuePorts.SoldBase.Span.ToArray().Count(sold => sold == 0) / (double)Paths;
        Assert.Equal(expected, share, 4 * Math.Sqrt(expected * (1 - expected) / Paths));
    }

    [Fact]
    public void Matches_settle_only_while_the_chain_is_up()
    {
        var (venue, harness) = Make(Quiet with { SettlementLatency = new(120) });
        harness.Set(venue.VenuePorts.Sell, 10).Step().Set(venue.VenuePorts.Sell, 0);
        var matched = Value(venue.OrderBook.BookSettlement.Unsettled);
        Assert.InRange(matched, 0.99 * 10 * Price, 10 * Price);
        harness.Set(venue.VenuePorts.ChainIsUp, 0).Step(5);
        Assert.Equal(matched, Value(venue.OrderBook.BookSettlement.Unsettled));
        harness.Set(venue.VenuePorts.ChainIsUp, 1).Step(10);

        // A mean wait of ten blocks settles a tenth in each.
        Assert.Equal(matched * Math.Pow(0.9, 10), Value(venue.OrderBook.BookSettlement.Unsettled), 1e-6 * matched);
    }
}
