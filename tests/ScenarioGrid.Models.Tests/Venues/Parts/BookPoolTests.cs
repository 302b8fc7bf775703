using ScenarioGrid.Models.Venues;
using ScenarioGrid.Models.Venues.Parts;
using static ScenarioGrid.Models.Tests.Venues.HybridVenueTests;
using Parameters = ScenarioGrid.Models.Venues.HybridVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Venues.Parts;

/// <summary>Tests of a pool that posts discrete orders.</summary>
public class BookPoolTests
{
    private static readonly Parameters Posted = Quiet with
    {
        AmmQuoting = HybridVenue.Quoting.Orders, AmmRefresh = new(0), MakerLatency = new(0),
    };

    [Fact]
    public void Posted_orders_converge_to_the_curve_as_their_spacing_shrinks() =>
        Gen.Select(Gen.Double[1, 300], Gen.Double[0.05, 1], Gen.Bool).Sample((amount, share, isSell) =>
        {
            var p = Posted with { AmmCapital = new(share) };
            var curve = AveragePrice(p with { AmmQuoting = HybridVenue.Quoting.Curve }, isSell, amount);
            foreach (var (spacing, count) in new[] { (0.02, 50), (0.002, 500), (0.0005, 1000) })
            {
                var orders = AveragePrice(
                    p with { AmmSpacing = new(spacing), AmmOrders = new(count) }, isSell, amount);
                Assert.InRange((isSell ? curve - orders : orders - curve) / curve, -1e-12, 0.5 * spacing);
            }
        }, iter: 50);

    [Fact]
    public void Finely_spaced_orders_lose_as_much_to_arbitrage_as_the_curve()
    {
        double Loss(Parameters p)
        {
            var (venue, harness) = Make(p with { AmmCapital = new(1) });
            harness.Set(venue.VenuePorts.MarketPrice, 1.02 * Price).Step();
            return Value(venue.AmmLvr);
        }

        var curve = Loss(Quiet);
        foreach (var spacing in new[] { 0.001, 0.0001 })
        {
            // The order nearest the market price may be left untaken, an error of at most half a spacing in the 2 %
            // move.
            var orders = Loss(Posted with { AmmCapital = new(1), AmmSpacing = new(spacing), AmmOrders = new(1000) });
            Assert.InRange(orders / curve, 1 - 2 * spacing / 0.02, 1 + 1e-9);
        }
    }

    [Fact]
    public void Posted_orders_keep_their_prices_until_they_are_refreshed()
    {
        // The market rises by 2 % and arbitrage takes the asks. The next seller gets either stale or refreshed bids.
        var stale = AfterRise(86_400, out var staleSpot);
        var fresh = AfterRise(0, out var freshSpot);
        Assert.Equal(1 / 1.019, stale / fresh, 2e-3);
        Assert.True(staleSpot < freshSpot);

        static double AfterRise(double refresh, out double spot)
        {
            var p = Posted with { AmmCapital = new(1), AmmRefresh = new(refresh), AmmOrders = new(100) };
            var (venue, harness) = Make(p);
            harness.Set(venue.VenuePorts.MarketPrice, 1.02 * Price).Step();
            spot = Value(venue.VenuePorts.Spot);
            harness.DisableArbitrage(venue).Set(venue.VenuePorts.Sell, 10).Step();
            return Value(venue.VenuePorts.AverageSellPrice);
        }
    }

    [Fact]
    public void Rarely_refreshed_orders_earn_less_in_fees()
    {
        var (slow, first) = Make(WithRefresh(3600));
        var (fast, second) = Make(WithRefresh(12));
        double slowFees = 0;
        double fastFees = 0;
        for (var tick = 0; tick < 200; tick++)
        {
            var market = Price * (1 + 0.03 * Math.Sin(tick / 9.0));
            first.Set(slow.VenuePorts.MarketPrice, market).Step();
            second.Set(fast.VenuePorts.MarketPrice, market).Step();
            slowFees += Value(slow.AmmFees);
            fastFees += Value(fast.AmmFees);
        }

        Assert.InRange(slowFees, 1, 0.5 * fastFees);

        static Parameters WithRefresh(double refresh) => Posted with { AmmCapital = new(1), AmmRefresh = new(refresh) };
    }

    [Fact]
    public void There_is_no_liquidity_beyond_the_last_order_until_the_refresh()
    {
        var p = Posted with { AmmCapital = new(1), AmmOrders = new(8), AmmRefresh = new(36) };
        var (venue, harness) = Make(p);
        harness.DisableArbitrage(venue).Set(venue.VenuePorts.Sell, 1e6).Step();
        // Eight orders 10 bps apart span a price factor of 1.001^8, which changes the reserve by its square root.
        var bidCapacity = 12_500 * (Math.Pow(1.001, 4) - 1) / 0.9995;
        Assert.Equal(bidCapacity, Value(venue.VenuePorts.SoldBase), 1e-6);
        Assert.Equal(12, Value(venue.OrderBook.TimeWithoutQuotes));
        harness.Step();
        Assert.Equal(0, Value(venue.VenuePorts.SoldBase));
        harness.Step();
        Assert.Equal(0, Value(venue.VenuePorts.SoldBase));
        harness.Step();
        Assert.Equal(bidCapacity * Math.Pow(1.001, 4), Value(venue.VenuePorts.SoldBase), 1e-6);
    }

    [Fact]
    public void Posted_orders_require_a_book_with_levels() => Assert.Equal(
        ["ammQuoting"], (Posted with { Mode = BookMode.Shape }).Check().Select(error => error.Parameter));

    [Fact]
    [Trait("Length", "Long")]
    public void Posted_orders_conserve_value_and_their_invariant_never_falls() =>
        Gen.Select(Gen.Double[0.001, 1], Gen.Double[1, 20], Gen.Double[0.01, 0.2], Gen.Int[0, 2], Gen.Int[0, 3])
            .Sample((share, concentration, swing, matching, refresh) =>
            {
                var p = new Parameters
                {
                    AmmCapital = new(share), Concentration = new(concentration), Matching = (Matching)matching,
                    MakerLatency = new(5), AmmQuoting = HybridVenue.Quoting.Orders,
                    AmmRefresh = new(new[] { 0.0, 1, 30, 600 }[refresh]), AmmSpacing = new(0.002),
                };
                var product = PoolInvariant(Make(p).Venue);
                RunWithOscillatingMarket(p, swing, (venue, tick) =>
                {
                    // A partly filled order leaves the reserves above the curve, and a full fill puts them back on it.
                    // So only the invariant at successive refreshes is monotonic.
                    var placed = Value(venue.PlacedBase) * Value(venue.PlacedQuote);
                    Assert.True(placed >= product * (1 - 1e-13), $"tick {tick}");
                    Assert.True(PoolInvariant(venue) >= placed * (1 - 1e-13), $"tick {tick}");
                    product = placed;
                });
            }, iter: 60);
}
