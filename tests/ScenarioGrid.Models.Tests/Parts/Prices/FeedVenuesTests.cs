using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

/// <summary>Tests three venues with the depths 5, 2 and 3 and the prices 110, 130 and 90, in a market at 100.</summary>
public class FeedVenuesTests
{
    [Theory]
    [InlineData(VenueAverage.DepthWeighted, 0, 108)]
    [InlineData(VenueAverage.DepthWeighted, 0.25, 106)]
    [InlineData(VenueAverage.Median, 0, 110)]
    [InlineData(VenueAverage.Median, 0.25, 105)]
    [InlineData(VenueAverage.Median, 0.6, 100)]
    public void The_nodes_observe_the_weighted_mean_or_median(VenueAverage average, double weight, double expected) =>
        Assert.Equal(expected, Create(average, weight).Observe(0, 100, out _)[0], 1e-9);

    [Fact]
    public void A_venue_that_is_down_has_no_weight()
    {
        var venues = Create(VenueAverage.DepthWeighted);
        venues.VenueIsUp[0].Span.Clear();
        Assert.Equal(106, venues.Observe(0, 100, out var hasSource)[0], 1e-9);
        Assert.True(hasSource.All);

        venues.VenueIsUp[1].Span.Clear();
        venues.VenueIsUp[2].Span.Clear();
        venues.Observe(0, 100, out hasSource);
        Assert.True(hasSource.None);
    }

    [Theory]
    [InlineData(VenueAverage.DepthWeighted, 0.2, 0.5)]
    [InlineData(VenueAverage.Median, 0, 1)]
    public void Pushes_are_published_from_the_thinnest_venue_on(VenueAverage average, double one, double two)
    {
        var venues = Create(average);
        venues.Observe(0, 100, out _);

        double[] Read(Lane lane) => [.. Enumerable.Range(0, 3).Select(row => Math.Round(lane.Row(row)[0], 9))];
        Assert.Equal([one, two, 1], Read(venues.PushWeight));
        Assert.Equal([0.4, 1, 2], Read(venues.PushDepth));
    }

    [Fact]
    public void The_price_of_the_first_venue_stands_for_the_pushed_venues()
    {
        var venues = Create(VenueAverage.DepthWeighted);
        venues.Observe(0, 100, out _);
        venues.PushedVenues.Span.Fill(1);

        Assert.Equal(0.5 * 100 + 0.2 * 110 + 0.3 * 90, venues.Observe(0, 100, out _)[0], 1e-9);
    }

    [Fact]
    public void A_market_weight_without_venues_is_rejected()
    {
        var feed = new PushFeed(new() { Sources = new() { MarketWeight = new(0.5) } });
        Assert.Single(feed.CheckStart());
    }

    private static FeedVenues Create(VenueAverage average, double marketWeight = 0)
    {
        var feed = new PushFeed(new() { Sources = new() { VenueAverage = average, MarketWeight = new(marketWeight) } });
        new Harness(feed, lists: 3).Set(feed.MarketPrice, 100).Start();
        double[] depths = [5e6, 2e6, 3e6];
        double[] prices = [110, 130, 90];
        for (var venue = 0; venue < depths.Length; venue++)
        {
            feed.FeedVenues.VenueSpot[venue].Span.Fill(prices[venue]);
            feed.FeedVenues.VenueReserveQuote[venue].Span.Fill(depths[venue]);
            feed.FeedVenues.VenueReserveBase[venue].Span.Fill(depths[venue] / 100);
        }

        return feed.FeedVenues;
    }
}
