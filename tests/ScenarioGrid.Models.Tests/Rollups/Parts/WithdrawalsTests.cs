using ScenarioGrid.Models.Rollups.Parts;

namespace ScenarioGrid.Models.Tests.Rollups.Parts;

/// <summary>Tests of the withdrawal process. Delays and fees are tested with the rollups.</summary>
public class WithdrawalsTests
{
    private const double Hour = 3600;

    [Fact]
    public void Every_dollar_is_locked_pending_paid_or_stolen() =>
        Gen.Select(Gen.Double[0, 50], Gen.Double[0, 300], Gen.Double[0, 0.2]).Sample((exits, hold, loss) =>
        {
            var p = new WithdrawalParameters { Tvl = new(1e9), ExitRate = new(exits), ExitCapacity = new(500) };
            var rollup = new Rollup(p, hold * Hour, loss);
            var harness = new Harness(rollup, paths: 8, Hour).Set(rollup.Withdrawals.OutflowMultiple, 1).Start();
            var entered = 0.0;
            var exited = 0.0;
            for (var tick = 0; tick < 200; tick++)
            {
                harness.Step();
                entered += rollup.Withdrawals.Entered.Span[0];
                exited += rollup.Withdrawals.Exited.Span[0];
            }

            Assert.Equal(1e9 + entered - exited, rollup.Withdrawals.Tvl.Span[0] + rollup.Withdrawals.Pending.Span[0],
                10.0);
            Assert.True(rollup.Withdrawals.Stolen.Span[0] <= exited + 1e-3);
        }, iter: 50);

    [Fact]
    public void Withdrawals_do_not_age_while_they_are_held()
    {
        var rollup = new Rollup(new() { Tvl = new(2e9), EntryRate = new(0) }, 10 * Hour, loss: 0);
        var harness = new Harness(rollup, paths: 8, Hour).Set(rollup.Withdrawals.OutflowMultiple, 1).Start().Step(5);
        harness.Set(rollup.IsHeld, 1).Step(100);
        Assert.Equal(2e9, rollup.Withdrawals.Tvl.Span[0] + rollup.Withdrawals.Pending.Span[0], 1.0);
        Assert.Equal(100 * Hour, rollup.Withdrawals.Paused.Span[0]);
        harness.Set(rollup.IsHeld, 0).Step(20);
        Assert.Equal(0, rollup.Withdrawals.Paused.Span[0]);
        Assert.True(rollup.Withdrawals.Tvl.Span[0] + rollup.Withdrawals.Pending.Span[0] < 2e9 - 1e6);
    }

    /// <summary>A rollup whose state roots take an hour, with a small theft in each tick.</summary>
    private sealed class Rollup(WithdrawalParameters p, double hold, double loss) : Component
    {
        public Withdrawals Withdrawals { get; } = new(p, hold);

        public FlagLane IsHeld { get; } = FlagLane.State();

        protected override void BeginTick(in Tick tick) => Withdrawals.Begin(tick, 0);

        protected override void Step(in Tick tick, int i)
        {
            Withdrawals.Open(i);
            Withdrawals.RealiseLoss(i, Withdrawals.Tvl[i] > 0, loss * Withdrawals.Total(i) * (1 / 200.0));
            Withdrawals.Step(tick, i, chainUp: true, timeToRoot: Hour, held: IsHeld[i]);
        }
    }
}
