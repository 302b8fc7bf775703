using ScenarioGrid.Models.Parts.Blocks;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Blocks;

/// <summary>Waits and fees are tested with the rollups that have them.</summary>
public class ExitsTests
{
    private const double Hour = 3600;

    [Fact]
    public void Every_dollar_is_locked_on_its_way_paid_or_stolen() =>
        Gen.Select(Gen.Double[0, 50], Gen.Double[0, 300], Gen.Double[0, 0.2]).Sample((exits, hold, loss) =>
        {
            var p = new ExitParameters { Tvl = new(1e9), ExitRate = new(exits), ExitCapacity = new(500) };
            var way = new Way(p, hold * Hour, loss);
            var harness = new Harness(way, 8, Hour).Set(way.Exits.ExitMultiple, 1).Start();
            var (entered, left) = (0.0, 0.0);
            for (var tick = 0; tick < 200; tick++)
            {
                harness.Step();
                entered += way.Exits.Entered.Span[0];
                left += way.Exits.Left.Span[0];
            }

            Assert.Equal(1e9 + entered - left, way.Exits.Tvl.Span[0] + way.Exits.ExitQueue.Span[0], 10.0);
            Assert.True(way.Exits.Stolen.Span[0] <= left + 1e-3);
        }, iter: 50);

    [Fact]
    public void Nothing_comes_nearer_to_its_payment_while_it_is_held()
    {
        var way = new Way(new() { EntryRate = new(0) }, 10 * Hour, 0);
        var harness = new Harness(way, 8, Hour).Set(way.Exits.ExitMultiple, 1).Start().Step(5);
        harness.Set(way.IsHeld, 1).Step(100);
        Assert.Equal(2e9, way.Exits.Tvl.Span[0] + way.Exits.ExitQueue.Span[0], 1.0);
        Assert.Equal(100 * Hour, way.Exits.Paused.Span[0]);
        harness.Set(way.IsHeld, 0).Step(20);
        Assert.Equal(0, way.Exits.Paused.Span[0]);
        Assert.True(way.Exits.Tvl.Span[0] + way.Exits.ExitQueue.Span[0] < 2e9 - 1e6);
    }

    /// <summary>The way out of a rollup with a root every hour; some is stolen in each tick.</summary>
    private sealed class Way(ExitParameters p, double hold, double loss) : Component
    {
        public Exits Exits { get; } = new(p, hold);

        public Lane<Fraction> IsHeld { get; } = Lane.Dial<Fraction>(0);

        protected override void Begin(in Tick tick) => Exits.Begin(tick, 0);

        protected override void Step(in Tick tick, int i)
        {
            Exits.Open(i);
            Exits.Lose(i, Exits.Tvl[i] > 0, loss * Exits.Total(i) * (1 / 200.0));
            Exits.Step(tick, i, Exits.Tvl[i] >= 0, Exits.Tvl[i] >= 0, Hour, IsHeld[i] > 0);
            Exits.Publish(tick, i, hold);
        }
    }
}
