using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class TimeSliceTests
{
    /// <summary>A path-tick of an exchange with 10,000 accounts takes about a millisecond.</summary>
    [Fact]
    public void A_slow_cell_with_few_ticks_is_interrupted_in_time_to_be_divided()
    {
        var campaign = InlineScenario.Load("2h", "1m", "eth: {kind: gbm-market}") with { Paths = 256 };
        var plan = new ScenarioPlan(campaign);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]);

        runner.RunTimeSlice(new WorkClock(runner));

        Assert.InRange(runner.PathTicks, 500, 2000);
        Assert.True(DivisionPolicy.Default.IsExpensive(plan, runner.PathTicks / 1000.0, runner.PathTicks));
    }

    private sealed class WorkClock(CellRunner runner) : TimeProvider
    {
        public override long TimestampFrequency => 1000;

        public override long GetTimestamp() => runner.PathTicks;
    }
}
