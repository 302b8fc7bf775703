using ScenarioGrid.Models.Parts.Time;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Time;

public class HazardClockTests
{
    private const int Paths = 16_384;

    /// <summary>Half of the ticks bring 0.5 events in the mean and half 1.5, or one tick brings all of them.</summary>
    [Theory]
    [InlineData(1, 4)]
    [InlineData(4, 1)]
    [InlineData(40, 0.1)]
    public void Events_are_Poisson_with_the_integral_of_the_hazard_whatever_the_tick(int ticks, double seconds)
    {
        var run = new Bell();
        new Harness(run, Paths, seconds).Start().Step(ticks, tick =>
            run.Hazard = ticks == 1 ? 1 : tick < ticks / 2 ? 0.5 : 1.5);
        var events = run.Events.Span.ToArray();
        var mean = events.Average();
        var variance = events.Sum(n => (n - mean) * (n - mean)) / (Paths - 1);

        // The fourth central moment of a Poisson number is m + 3 m^2: 52 for m = 4.
        Assert.Equal(4, mean, 4 * Math.Sqrt(4.0 / Paths));
        Assert.Equal(4, variance, 4 * Math.Sqrt((52 - 16.0) / Paths));
        Assert.Equal(Math.Exp(-4), events.Count(n => n == 0) / (double)Paths, 4 * Math.Sqrt(Math.Exp(-4) / Paths));
    }

    [Fact]
    public void The_number_that_chooses_between_events_says_nothing_about_when_they_come()
    {
        var run = new Bell { Hazard = 1 };
        new Harness(run, Paths, 4).Start().Step();
        double events = run.Events.Span.ToArray().Sum(), low = run.Low.Span.ToArray().Sum();
        Assert.Equal(0.25, low / events, 4 * Math.Sqrt(0.25 * 0.75 / events));
    }

    [Fact]
    public void Without_a_hazard_nothing_happens_and_nothing_is_used_up()
    {
        var run = new Bell();
        var harness = new Harness(run, 64, 1e9).Start();
        var before = run.Clock.Left.Span.ToArray();
        harness.Step(10);
        Assert.Equal(0, run.Events.Span.ToArray().Max());
        Assert.Equal(before, run.Clock.Left.Span.ToArray());
    }

    private sealed class Bell : Component
    {
        public HazardClock Clock { get; } = new();

        public Lane<Count> Events { get; } = Lane.State<Count>();

        /// <summary>Events whose number was in the first quarter.</summary>
        public Lane<Count> Low { get; } = Lane.State<Count>();

        public double Hazard { get; set; }

        protected override void Start(in Tick tick, int i) => Clock.Start(tick, i, 0);

        protected override void Step(in Tick tick, int i)
        {
            Vec left = tick.Seconds;
            for (var draw = 0; draw < HazardClock.EventsMost; draw++)
            {
                var fires = Clock.Next(tick, i, draw, Hazard, ref left, out var what);
                if (fires.None)
                {
                    return;
                }

                Events[i] += fires.AsOne();
                Low[i] += (fires & (what < 0.25)).AsOne();
            }
        }
    }
}
