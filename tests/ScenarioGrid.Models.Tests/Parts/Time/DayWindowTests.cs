using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Tests.Parts.Time;

public class DayWindowTests
{
    [Fact]
    public void An_amount_expires_after_24_to_25_hours() =>
        Gen.Select(Gen.Int[60, 200_000], Gen.Int[0, 100].Array[10, 200]).Sample((seconds, added) =>
        {
            var recorder = new Recorder();
            var harness = new Harness(recorder, seconds: seconds);
            var expired = 0.0;
            for (var tick = 0; tick < added.Length; tick++)
            {
                recorder.Added = added[tick];
                harness.Step();
                expired += recorder.Expired;
                
                // Each amount is spread evenly over its tick, and ages are measured at the end of this one.
                double Since(double age) =>
                    added.Take(tick + 1).Select((x, n) => x * Math.Clamp(age / seconds - (tick - n), 0, 1)).Sum();
                Assert.InRange(recorder.Window.Sum.Span[0], Since(86_400) - 1e-6, Since(86_400 + 3600) + 1e-6);
                Assert.Equal(added[..(tick + 1)].Sum(), expired + recorder.Window.Sum.Span[0], 1e-6);
            }
        });

    [Fact]
    public void No_amount_expires_within_a_day_for_any_tick_that_divides_an_hour() =>
        Gen.Int[1, 60].Sample(ticksPerHour =>
        {
            var recorder = new Recorder { Added = 1 };
            var harness = new Harness(recorder, seconds: 3600.0 / ticksPerHour).Step(10 * ticksPerHour);
            Assert.Equal(harness.Ticks, recorder.Window.Sum.Span[0]);
        });

    private sealed class Recorder : Component
    {
        public DayWindow Window { get; } = new();

        public double Added { get; set; }

        public double Expired { get; private set; }

        protected override void BeginTick(in Tick tick) => Window.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            Expired = Window.RemoveExpired(i)[0];
            Expired += Window.Add(i, Added)[0];
        }
    }
}
