using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class BootstrapMarketTests
{
    private static readonly double[] Returns = [.. Enumerable.Range(0, 50).Select(i => 0.03 * Math.Sin(i * i))];
    private static readonly PriceSeries Series = new(3600, Returns, null, null);

    /// <summary>A series of 500 calm bars followed by 500 turbulent bars.</summary>
    private static readonly PriceSeries TwoRegimes = new(
        3600, [.. Enumerable.Range(0, 1000).Select(i => (i < 500 ? 0.001 : 0.03) * Math.Sin(i * i))], null, null);

    [Fact]
    public void Blocks_of_one_bar_keep_the_expected_price_constant()
    {
        var (market, run) = Market(new() { Block = new(3600), Scale = new(2) }, paths: 40_000);
        run.Step(10);
        var prices = market.MarketPrice.Price.Span.ToArray();
        var mean = prices.Average();
        var error = Math.Sqrt(prices.Average(x => (x - mean) * (x - mean)) / prices.Length);
        Assert.Equal(2000, mean, 4 * error);
    }

    /// <summary>The series falls by half a standard deviation per bar, and the shock triples the volatility.</summary>
    [Fact]
    public void A_volatility_shock_does_not_change_the_expected_price()
    {
        var falling = new PriceSeries(3600, [.. Returns.Select(r => r - 0.01)], null, null);
        var (market, run) = Market(new() { Block = new(3600) }, paths: 40_000, falling);
        run.Set(market.MarketPrice.VolatilityMultiple, 3).Step(10);
        MarketRig.AssertMean(2000, market.MarketPrice.Price.Span.ToArray());
    }

    [Fact]
    public void Without_centring_the_mean_return_equals_the_historical_mean()
    {
        var (market, run) = Market(new() { Centre = false, Block = new(1) }, paths: 40_000);
        run.Step();
        var logs = market.MarketPrice.Price.Span.ToArray().Select(x => Math.Log(x / 2000)).ToArray();
        Assert.Equal(Returns.Average(), logs.Average(), 4 * Math.Sqrt(Series.MeanSquare / logs.Length));
    }

    /// <summary>A block with a mean length of 5 bars continues with probability 1 - 1/5 (Politis and Romano).</summary>
    [Fact]
    public void Blocks_have_the_configured_mean_length()
    {
        var (market, run) = Market(new() { Block = new(5 * 3600) }, paths: 8000);
        run.Step();
        var continued = 0;
        var all = 0;
        var before = market.RecordedBars.Bar.Span.ToArray();
        for (var tick = 0; tick < 10; tick++)
        {
            run.Step();
            var now = market.RecordedBars.Bar.Span.ToArray();
            continued += now.Where((b, i) => b == (before[i] + 1) % 50).Count();
            all += now.Length;
            before = now;
        }

        // By chance, one new block in fifty starts where the previous block would have continued.
        var expected = 0.8 + 0.2 / 50;
        Assert.Equal(expected, (double)continued / all, 4 * Math.Sqrt(expected * (1 - expected) / all));
    }

    [Fact]
    public void Two_markets_draw_the_same_bars()
    {
        var (first, a) = Market(new(), paths: 64);
        var second = new BootstrapMarket(new() { Market = new() { Spot = new(7) } })
        {
            Series = new PriceSeries(3600, [.. Returns.Select(r => 2 * r)], null, null),
        };
        var b = new Harness(second, paths: 64, seconds: 3600).Start();
        a.Step(20);
        b.Step(20);
        Assert.Equal(first.RecordedBars.Bar.Span.ToArray(), second.RecordedBars.Bar.Span.ToArray());
    }

    [Fact]
    public void A_tick_that_spans_several_bars_draws_all_of_them()
    {
        var market = new BootstrapMarket(new() { Centre = false, Block = new(1) }) { Series = Series };
        new Harness(market, paths: 20_000, seconds: 6 * 3600).Start().Step();
        var logs = market.MarketPrice.Price.Span.ToArray().Select(x => Math.Log(x / 2000)).ToArray();
        var mean = logs.Average();
        var barVariance = Series.MeanSquare - Returns.Average() * Returns.Average();
        var tolerance = 4 * 6 * barVariance * Math.Sqrt(2.0 / logs.Length);
        Assert.Equal(6 * barVariance, logs.Average(x => (x - mean) * (x - mean)), tolerance);
    }

    [Theory]
    [InlineData(0.1, 0.95, 1)]
    [InlineData(1, 0.45, 0.55)]
    public void A_matched_block_starts_at_the_volatility_at_which_the_previous_one_ended(
        double match, double low, double high)
    {
        var (market, run) = Market(new() { Block = new(24 * 3600), Match = new(match) }, paths: 2000, TwoRegimes);
        run.Step(10);
        var same = 0;
        var all = 0;
        for (var tick = 0; tick < 50; tick++)
        {
            var before = market.RecordedBars.Bar.Span.ToArray();
            run.Step();
            var now = market.RecordedBars.Bar.Span.ToArray();
            var blockStarts = Enumerable.Range(0, now.Length).Where(i => now[i] != (before[i] + 1) % TwoRegimes.Count
                && before[i] % 500 >= 24 && now[i] % 500 >= 24).ToArray();
            same += blockStarts.Count(i => now[i] < 500 == before[i] < 500);
            all += blockStarts.Length;
        }

        Assert.True(all > 1000);
        Assert.InRange((double)same / all, low, high);
    }

    [Fact]
    public void Matching_preserves_volatility_clustering_across_blocks()
    {
        // With a lag of two days and a mean block of one day, a share e^-2 of the pairs lies within one block.
        Assert.InRange(Persistence(new() { Match = new(1) }), 0, 0.25);
        Assert.InRange(Persistence(new() { Match = new(0.1) }), 0.4, 1);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.3)]
    [InlineData(0.999)]
    public void Matching_leaves_every_bar_equally_likely(double match)
    {
        var (market, run) = Market(new() { Block = new(2 * 3600), Match = new(match) }, paths: 40_000);
        run.Step(12);
        var counts = new int[Returns.Length];
        foreach (var bar in market.RecordedBars.Bar.Span)
        {
            counts[(int)bar]++;
        }

        // The tolerance is 4.5 standard deviations, because fifty counts are tested.
        Assert.All(counts, n => Assert.Equal(800, n, 4.5 * Math.Sqrt(800)));
    }

    [Fact]
    public void Matched_markets_with_joined_series_draw_the_same_bars()
    {
        var other = new PriceSeries(3600, [.. Returns.Select((r, i) => i < 25 ? 0.1 * r : r)], null, null);
        var p = new BootstrapMarket.Parameters { Block = new(4 * 3600), Match = new(0.2) };
        Assert.NotEqual(Bars(p, Series), Bars(p, other));

        var together = PriceSeries.WithSharedRanking([Series, other]);
        Assert.Equal(Bars(p, together[0]), Bars(p, together[1]));
    }

    /// <summary>
    /// Returns the correlation between the variance of a path's current bar and that of its bar two days later.
    /// </summary>
    private static double Persistence(BootstrapMarket.Parameters p)
    {
        var (market, run) = Market(p, paths: 4000, TwoRegimes);
        run.Step(20);
        var first = Variances(market);
        run.Step(48);
        var second = Variances(market);
        var a = first.Average();
        var b = second.Average();
        return first.Zip(second, (x, y) => (x - a) * (y - b)).Sum()
            / Math.Sqrt(first.Sum(x => (x - a) * (x - a)) * second.Sum(y => (y - b) * (y - b)));
    }

    private static double[] Variances(BootstrapMarket market) =>
        [.. market.RecordedBars.Bar.Span.ToArray().Select(b => b < 500 ? 0.001 * 0.001 : 0.03 * 0.03)];

    private static double[] Bars(BootstrapMarket.Parameters p, PriceSeries series)
    {
        var (market, run) = Market(p, paths: 64, series);
        run.Step(30);
        return market.RecordedBars.Bar.Span.ToArray();
    }

    private static (BootstrapMarket Market, Harness Run) Market(
        BootstrapMarket.Parameters p, int paths, PriceSeries? series = null)
    {
        var market = new BootstrapMarket(p) { Series = series ?? Series };
        return (market, new Harness(market, paths, seconds: 3600).Start());
    }
}
