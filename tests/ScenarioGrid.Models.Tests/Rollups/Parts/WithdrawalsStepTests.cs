using ScenarioGrid.Models.Rollups.Parts;

namespace ScenarioGrid.Models.Tests.Rollups.Parts;

public class WithdrawalsStepTests
{
    private const double Hour = 3600;
    private const double Hold = 3 * Hour;

    [Theory]
    [InlineData(2 * Hour, 60)]
    [InlineData(60, 2 * Hour)]
    [InlineData(6 * Hour, 60)]
    [InlineData(60, 6 * Hour)]
    [InlineData(Hour, 1200)]
    public void Steady_exits_wait_for_the_holding_period_across_a_change_of_tick(double before, double after)
    {
        var rollup = new Rollup();
        var harness = new Harness(rollup, seconds: before).Start().Step((int)(18 * Hour / before)).SetTickLength(after);
        var exitsPerSecond = rollup.Withdrawals.Tvl.Span[0] * 0.73 / Tick.SecondsPerYear;
        while (harness.Tick.Start < 36 * Hour)
        {
            harness.Step();
            Assert.Equal(Hold, rollup.Withdrawals.ExitQueue.Span[0] / exitsPerSecond, 0.001 * Hold);
        }
    }

    private sealed class Rollup : Component
    {
        public Withdrawals Withdrawals { get; } = new(new() { Tvl = new(2e9) }, Hold);

        protected override void BeginTick(in Tick tick) => Withdrawals.Begin(tick, fraudRate: 0);

        protected override void Step(in Tick tick, int i) =>
            Withdrawals.Step(tick, i, chainUp: true, timeToRoot: 0, held: false);
    }
}
