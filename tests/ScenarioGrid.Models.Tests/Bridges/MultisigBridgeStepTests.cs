using ScenarioGrid.Models.Bridges;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Bridges;

public class MultisigBridgeStepTests
{
    private const double Hour = 3600;
    private const double Day = 24 * Hour;

    private static readonly BridgeKeyParameters SafeKeys = new() { KeyCompromise = new(0), CommonCause = new(0) };

    [Theory]
    [InlineData(0.25 * Hour)]
    [InlineData(6 * Hour)]
    [InlineData(2 * Day)]
    public void A_saturated_governor_releases_its_limit_once_per_window_at_any_tick(double seconds)
    {
        var limit = new OutflowLimit(new() { Limit = Limiter.Governor });
        var harness = limit.CreateHarness(seconds);
        var released = 0.0;
        for (; harness.Tick.Start < 100 * Day; harness.Step())
        {
            limit.Begin(harness.Tick);
            limit.Refill(0);
            released += limit.DailyAllowance(0)[0];
            limit.RecordOutflow(0, limit.DailyAllowance(0));
        }

        Assert.Equal(100 * 24 / 25.0, released / 10e6, 1.0);
    }

    [Fact]
    public void The_queue_at_a_slightly_overloaded_governor_does_not_depend_on_the_tick()
    {
        static double WaitingCost(double seconds)
        {
            var bridge = new MultisigBridge(new()
            {
                Keys = SafeKeys with { Signers = new(1), Threshold = new(1) },
                Attendance = new() { Availability = new(1) },
                Escrow = new() { Limits = new() { Limit = Limiter.Governor, DailyLimit = new(3.3e6) } },
            });
            new Harness(bridge, paths: 32, seconds).Start().Step((int)(90 * Day / seconds));
            return bridge.Escrow.LivenessCost.Mean();
        }

        var expected = WaitingCost(0.25 * Hour);
        Assert.Equal(expected, WaitingCost(2 * Hour), 0.06 * expected);
    }

    [Fact]
    public void Signer_outages_shorter_than_a_tick_delay_transfers_as_much_as_at_a_short_tick()
    {
        static double WaitingCost(double seconds)
        {
            var bridge = new MultisigBridge(new()
            {
                Keys = SafeKeys with { Signers = new(5), Threshold = new(4) },
                Attendance = new() { Availability = new(0.8), OutageTime = new(2 * Hour) },
                Escrow = new() { Limits = new() { Limit = Limiter.None } },
            });
            new Harness(bridge, paths: 256, seconds).Start().Step((int)(10 * Day / seconds));
            return bridge.Escrow.LivenessCost.Mean();
        }

        var expected = WaitingCost(0.25 * Hour);
        Assert.Equal(expected, WaitingCost(6 * Hour), 0.12 * expected);
    }
}
