using ScenarioGrid.Models.Defences.Parts;

namespace ScenarioGrid.Models.Tests.Defences.Parts;

public class RespondersTests
{
    private const double Hour = 3600;

    // Scenarios start at 0:00 and the first region starts work at 8:00. The pause starts after one working hour.
    [Theory]
    [InlineData(3, 1, 2)]
    [InlineData(1, 1, 8)]
    [InlineData(1, 10, 11)]
    [InlineData(1, 20, 32)]
    [InlineData(2, 20, 21)]
    [InlineData(2, 2, 8)]
    public void An_alarm_waits_for_working_hours(int regions, int alarmHour, int pauseHour)
    {
        var p = new ResponderParameters { Reaction = new(Hour), Hold = new(Hour), Regions = new(regions) };
        var guard = new Guard(p, alarmHour);
        var harness = new Harness(guard, seconds: Hour).Start();
        var hours = 0;
        for (; guard.Responders.IsPaused.Span[0] < 0.5 && hours < 48; hours++)
        {
            harness.Step();
        }

        Assert.Equal(pauseHour, hours - 1);
    }

    [Fact]
    public void The_cost_includes_regions_and_pauses()
    {
        var p = new ResponderParameters
        {
            Reaction = new(0), Hold = new(2 * Hour), Regions = new(2), RegionCost = new(1), PauseCost = new(10),
        };
        var guard = new Guard(p, alarmHour: 10);
        var harness = new Harness(guard, seconds: Hour).Start();
        var cost = 0.0;
        for (var hour = 0; hour < 24; hour++)
        {
            harness.Step();
            cost += guard.Responders.GuardCost.Span[0];
        }

        Assert.Equal(24 * 2 * Hour + 2 * 10 * Hour, cost, tolerance: 1e-6);
    }

    /// <summary>A guard that receives one alarm in the given hour.</summary>
    private sealed class Guard(ResponderParameters p, int alarmHour) : Component
    {
        public Responders Responders { get; } = new(p);

        protected override void BeginTick(in Tick tick) =>
            Responders.Begin(tick, tick.Start + 0.5 * tick.Seconds, 0.5 * tick.NextSeconds);

        protected override void Step(in Tick tick, int i) =>
            Responders.Step(tick, i, (Vec)(tick.Index == alarmHour ? 1 : 0) > 0);
    }
}
