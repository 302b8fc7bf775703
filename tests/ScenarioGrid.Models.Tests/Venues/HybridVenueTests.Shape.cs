using ScenarioGrid.Models.Venues.Parts;
using Parameters = ScenarioGrid.Models.Venues.HybridVenue.Parameters;

namespace ScenarioGrid.Models.Tests.Venues;

/// <content>Tests of a book in shape mode combined with the pool.</content>
public partial class HybridVenueTests
{
    private static readonly Parameters Shaped = Quiet with { Mode = BookMode.Shape, MakerLatency = new(0) };

    private static readonly double[] Powers = [0.5, 1, 1.7, 2, 3, 4];

    [Fact]
    public void Shape_mode_matches_levels_mode_to_within_one_price_level() =>
        Gen.Select(Gen.Double[1, 15_000], Gen.Double[0, 1], Gen.Double[1, 3], Gen.Bool).Sample(
            (amount, share, power, isSell) =>
            {
                var p = Shaped with
                {
                    Levels = new(64), TickGrowth = new(0), DepthPower = new(power), AmmCapital = new(share),
                };
                var shape = AveragePrice(p, isSell, amount);
                var levels = AveragePrice(p with { Mode = BookMode.Levels }, isSell, amount);
                Assert.InRange((isSell ? 1 : -1) * (levels - shape), -1e-9, 1.01e-4 * Price);
            }, iter: 100);

    [Fact]
    public void A_book_in_shape_mode_never_stays_crossed_with_the_pool() =>
        Gen.Select(Gen.Double[0.9, 1.1], Gen.Double[0.5, 4], Gen.Double[0.01, 0.9]).Sample((move, power, share) =>
        {
            var p = Shaped with { DepthPower = new(power), AmmCapital = new(share) };
            var (venue, harness) = Make(p);
            harness.DisableArbitrage(venue).Set(venue.VenuePorts.MarketPrice, move * Price).Step();
            var bid = 0.9995 * Spot(venue);
            var ask = Spot(venue) / 0.9995;
            var size = Value(venue.OrderBook.MarketMakers.DepthMultiple) * (1 - share) * 25e6 / (move * Price);
            var asks = venue.OrderBook.Asks;
            var bids = venue.OrderBook.Bids;
            Assert.True(Value(asks.ConsumedDepth) >= size * (1 - 1e-9) || bid <= BestPrice(isAsk: true) * (1 + 1e-8));
            Assert.True(Value(bids.ConsumedDepth) >= size * (1 - 1e-9) || ask >= BestPrice(isAsk: false) * (1 - 1e-8));
            Assert.True(Value(venue.UncrossProfit) >= 0);
            Assert.True(Math.Abs(move - 1) < 0.001 || Value(venue.UncrossProfit) > 0);

            double BestPrice(bool isAsk)
            {
                var consumed = isAsk ? venue.OrderBook.Asks.ConsumedDepth : venue.OrderBook.Bids.ConsumedDepth;
                var used = Value(consumed) / size;
                var distance = QuoteGrid.Distance(tick: 0.0001, growth: 0.1, level: 32) * Math.Pow(used, 1 / power);
                return move * Price * (isAsk ? 1.0001 * (1 + distance) : 0.9999 * (1 - distance));
            }
        });

    [Fact]
    [Trait("Length", "Long")]
    public void Value_is_conserved_in_shape_mode() =>
        Gen.Select(
            Gen.Double[0.001, 1], Gen.Double[1, 20], Gen.Double[0.01, 0.2], Gen.Int[0, 2],
            Gen.Int[0, 5]).Sample((share, concentration, swing, matching, power) =>
            {
                var p = new Parameters
                {
                    AmmCapital = new(share), Concentration = new(concentration), Matching = (Matching)matching,
                    MakerLatency = new(5), Mode = BookMode.Shape, DepthPower = new(Powers[power]),
                };
                AssertInvariantNeverFalls(p, swing);
            }, iter: 60);
}
