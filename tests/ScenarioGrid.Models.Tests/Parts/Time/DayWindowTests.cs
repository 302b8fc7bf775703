using ScenarioGrid.Models.Parts.Time;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Time;

public class DayWindowTests
{
    [Fact]
    public void What_was_added_is_forgotten_between_a_day_and_an_hour_more_later() =>
        Gen.Select(Gen.Int[60, 20_000], Gen.Int[0, 100].Array[10, 200]).Sample((seconds, added) =>
        {
            var run = new Diary();
            var harness = new Harness(run, seconds: seconds);
            var forgotten = 0.0;
            for (var tick = 0; tick < added.Length; tick++)
            {
                run.Added = added[tick];
                harness.Step();
                forgotten += run.Forgotten;
                double Since(double age) => added[..(tick + 1)].Where((_, n) => (tick - n) * seconds < age).Sum();
                Assert.InRange(run.Window.Sum.Span[0], Since(86_400), Since(86_400 + 3600));
                Assert.Equal(added[..(tick + 1)].Sum(), forgotten + run.Window.Sum.Span[0]);
            }
        });

    [Fact]
    public void Nothing_is_forgotten_within_a_day_whatever_part_of_an_hour_a_tick_is() =>
        Gen.Int[1, 60].Sample(ticksPerHour =>
        {
            var run = new Diary { Added = 1 };
            var harness = new Harness(run, seconds: 3600.0 / ticksPerHour).Step(10 * ticksPerHour);
            Assert.Equal(harness.Ticks, run.Window.Sum.Span[0]);
        });

    private sealed class Diary : Component
    {
        public DayWindow Window { get; } = new();

        public double Added { get; set; }

        public double Forgotten { get; private set; }

        protected override void Begin(in Tick tick) => Window.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            Forgotten = Window.Turn(i)[0];
            Window.Add(i, Added);
        }
    }
}
