using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Tests.Parts.Time;

public class HazardClockTests
{
    private const int Paths = 16_384;

    /// <summary>
    /// The hazard is 0.5 in the first half of the ticks and 1.5 in the second, or 1 if there is only one tick.
    /// </summary>
    [Theory]
    [InlineData(1, 4)]
    [InlineData(4, 1)]
    [InlineData(40, 0.1)]
    public void The_event_count_is_Poisson_with_the_integrated_hazard_for_any_tick_length(int ticks, double seconds)
    {
        var counter = new EventCounter();
        double Hazard(int tick) => tick < ticks / 2 ? 0.5 : 1.5;
        var harness = new Harness(counter, Paths, seconds).Start();
        harness.Step(ticks, tick => counter.Hazard = ticks == 1 ? 1 : Hazard(tick));
        var events = counter.Events.Span.ToArray();
        var mean = events.Average();
        var variance = events.Sum(n => (n - mean) * (n - mean)) / (Paths - 1);

        // The fourth central moment of a Poisson count is m + 3 m^2, which is 52 for m = 4.
        Assert.Equal(4, mean, 4 * Math.Sqrt(4.0 / Paths));
        Assert.Equal(4, variance, 4 * Math.Sqrt((52 - 16.0) / Paths));
        Assert.Equal(Math.Exp(-4), events.Count(n => n == 0) / (double)Paths, 4 * Math.Sqrt(Math.Exp(-4) / Paths));
    }

    [Fact]
    public void The_event_selector_is_uniform_given_that_an_event_occurs()
    {
        var counter = new EventCounter { Hazard = 1 };
        new Harness(counter, Paths, seconds: 4).Start().Step();
        var events = counter.Events.Span.ToArray().Sum();
        var low = counter.Low.Span.ToArray().Sum();
        Assert.Equal(0.25, low / events, 4 * Math.Sqrt(0.25 * 0.75 / events));
    }

    [Fact]
    public void A_hazard_of_zero_causes_no_events_and_leaves_the_clock_unchanged()
    {
        var counter = new EventCounter();
        var harness = new Harness(counter, paths: 64, seconds: 1e9).Start();
        var before = counter.Clock.RemainingHazard.Span.ToArray();
        harness.Step(10);
        Assert.Equal(0, counter.Events.Span.ToArray().Max());
        Assert.Equal(before, counter.Clock.RemainingHazard.Span.ToArray());
    }

    private sealed class EventCounter : Component
    {
        public HazardClock Clock { get; } = new();

        public Lane<Count> Events { get; } = Lane.State<Count>();

        /// <summary>Number of events whose selector was below 0.25.</summary>
        public Lane<Count> Low { get; } = Lane.State<Count>();

        public double Hazard { get; set; }

        protected override void Start(in Tick tick, int i) => Clock.Start(tick, i, 0);

        protected override void Step(in Tick tick, int i)
        {
            Vec remaining = tick.Seconds;
            for (var draw = 0; draw < HazardClock.MaxEvents; draw++)
            {
                var fires = Clock.NextEvent(tick, i, draw, Hazard, ref remaining, out var selector);
                if (fires.None)
                {
                    return;
                }

                Events[i] += fires.ToIndicator();
                Low[i] += (fires & (selector < 0.25)).ToIndicator();
            }
        }
    }
}
