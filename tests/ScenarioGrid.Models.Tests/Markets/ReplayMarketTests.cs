using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

public class ReplayMarketTests
{
    private static readonly PriceSeries Bars = new(
        3600, [0.01, -0.2, 0.05, 0.02], [0.02, 0.01, 0.06, 0.02], [-0.01, -0.25, -0.02, -0.03]);

    [Theory]
    [InlineData(3600)]
    [InlineData(1800)]
    [InlineData(300)]
    public void Every_bar_ends_at_its_close_for_any_tick_length(double seconds)
    {
        var ticks = (int)(3600 / seconds);
        var (market, run) = Market(new(), seconds);
        var sum = 0.0;
        for (var bar = 0; bar < Bars.Count; bar++)
        {
            run.Step(ticks, tick => BarRuns.Draw(market, run));
            sum += Bars[bar].Return;
            Assert.All(market.MarketPrice.Price.Span.ToArray(), x => Assert.Equal(2000 * Math.Exp(sum), x, 1e-8));
        }
    }

    [Fact]
    public void Within_a_bar_the_price_touches_the_high_and_the_low_and_stays_between_them()
    {
        var (market, run) = Market(new(), seconds: 300);
        var high = new double[run.Paths];
        var low = new double[run.Paths];
        run.Step(12);
        for (var tick = 0; tick < 12; tick++)
        {
            run.Step(1, t => BarRuns.Draw(market, run));
            for (var path = 0; path < run.Paths; path++)
            {
                var x = Math.Log(market.MarketPrice.Price.Span[path] / 2000) - 0.01;
                high[path] = Math.Max(high[path], x);
                low[path] = Math.Min(low[path], x);
            }
        }

        Assert.All(high, x => Assert.Equal(0.01, x, 1e-12));
        Assert.All(low, x => Assert.Equal(-0.25, x, 1e-12));
        Assert.True(market.MarketPrice.Price.Span.ToArray().Distinct().Count() <= 2);
    }

    [Fact]
    public void Ticks_may_start_and_end_anywhere_within_the_bars()
    {
        var (market, run) = Market(new() { Begin = new(100) }, seconds: 700);
        foreach (var seconds in new double[] { 700, 13, 5000, 1, 5186 })
        {
            run.SetTickLength(seconds).Step(1, _ => BarRuns.Draw(market, run));
        }

        Assert.All(market.MarketPrice.Price.Span.ToArray(), x => Assert.Equal(2000 * Math.Exp(-0.14), x, 1e-8));
    }

    [Fact]
    public void A_tick_longer_than_a_bar_takes_all_of_its_bars()
    {
        var (market, run) = Market(new(), seconds: 7200);
        run.Step();
        Assert.Equal(2000 * Math.Exp(-0.19), market.MarketPrice.Price.Span[0], 1e-9);
    }

    [Fact]
    public void The_price_is_constant_before_the_first_bar_and_after_the_last()
    {
        var (market, run) = Market(new() { Begin = new(7200) }, seconds: 3600);
        run.Step(2);
        Assert.Equal(2000, market.MarketPrice.Price.Span[0]);
        run.Step(4);
        var end = market.MarketPrice.Price.Span[0];
        Assert.Equal(2000 * Math.Exp(-0.12), end, 1e-9);
        run.Step(5, tick => BarRuns.Draw(market, run));
        Assert.Equal(end, market.MarketPrice.Price.Span[0]);
    }

    [Theory]
    [InlineData(900)]
    [InlineData(1800)]
    [InlineData(5400)]
    public void A_replay_starts_at_the_configured_time(double begin)
    {
        var (market, run) = Market(new() { Begin = new(begin) }, seconds: 900);
        run.Step((int)(begin / 900));
        Assert.Equal(2000, market.MarketPrice.Price.Span[0]);
        run.Step(4, tick => BarRuns.Draw(market, run));
        Assert.Equal(2000 * Math.Exp(0.01), market.MarketPrice.Price.Span[0], 1e-8);
        run.Step(4, tick => BarRuns.Draw(market, run));
        Assert.Equal(2000 * Math.Exp(-0.19), market.MarketPrice.Price.Span[0], 1e-8);
    }

    /// <summary>Both replays start at the same bar and reach their highs and lows at the same ticks.</summary>
    [Fact]
    public void Two_replays_stay_synchronised()
    {
        double[][] Run(string name)
        {
            var market = new ReplayMarket(new() { StartAt = ReplayMarket.StartPosition.Random }) { Series = Bars };
            var run = new Harness(market, paths: 64, seconds: 300).Start();
            var own = PhiloxKey.Create(1, name);
            var shared = PhiloxKey.Create(1, "");
            market.Start(new Tick(0, 24, 300, 0, run.Paths, own, shared));
            for (var tick = 0; tick < 24; tick++)
            {
                market.Step(new Tick(tick, 24, 300, 0, run.Paths, own, shared));
            }

            return [market.RecordedBars.Bar.Span.ToArray(), market.RecordedBars.FirstNode.Span.ToArray(),
                market.RecordedBars.SecondNode.Span.ToArray()];
        }

        Assert.Equal(Run("eth"), Run("btc"));
    }

    [Fact]
    public void Scale_multiplies_the_log_returns()
    {
        var (market, run) = Market(new() { Scale = new(1.5) }, seconds: 3600);
        run.Step(2);
        Assert.Equal(2000 * Math.Exp(1.5 * -0.19), market.MarketPrice.Price.Span[0], 1e-9);
    }

    [Fact]
    public void Random_starts_are_uniform_over_the_bars_that_leave_enough_data()
    {
        var (market, run) = Market(
            new() { StartAt = ReplayMarket.StartPosition.Random }, seconds: 3600, paths: 4000, count: 2);
        run.Step();
        var starts = market.RecordedBars.Bar.Span.ToArray().GroupBy(b => b).ToDictionary(g => g.Key, g => g.Count());

        Assert.Equal([0, 1, 2], starts.Keys.Order());
        Assert.All(starts.Values, n => Assert.InRange(n, 4000 / 3 - 130, 4000 / 3 + 130));
    }

    private static (ReplayMarket Market, Harness Run) Market(
        ReplayMarket.Parameters p, double seconds, int paths = 64, int count = 100)
    {
        var market = new ReplayMarket(p) { Series = Bars };
        return (market, new Harness(market, paths, seconds, count).Start());
    }
}
