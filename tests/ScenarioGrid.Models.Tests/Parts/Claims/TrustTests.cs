using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

public class TrustTests
{
    private const double Hour = 3600;

    [Fact]
    public void Proofs_are_cheap_to_forge_at_once_and_sound_again_after_an_upgrade()
    {
        var (rollup, harness) = Run(48 * Hour);
        harness.Set(rollup.Trust.ForgeryCost, 0).Step(10);
        Assert.Equal(0, rollup.Trust.Forgery.Span[0]);
        harness.Set(rollup.Trust.ForgeryCost, 1e20).Step(47);
        Assert.Equal(0, rollup.Trust.Forgery.Span[0]);
        harness.Step();
        Assert.Equal(1e20, rollup.Trust.Forgery.Span[0]);
    }

    /// <summary>A tenth of a break a year, open for three days, in which somebody forges at 12 a year; half gets
    /// through.</summary>
    [Fact]
    public void The_loss_to_expect_grows_with_the_time_that_a_break_stays_open()
    {
        var (rollup, harness) = Run(48 * Hour);
        harness.Set(rollup.Trust.Breaks, 0.1).Set(rollup.Trust.RepairTime, 24 * Hour)
            .Set(rollup.Trust.CaptureRate, 0.002).Step();
        var used = 0.1 * (1 - Math.Exp(-12 * 3 / 365.0));
        var rate = 0.5 / (1 / used + 1.0 / 12) + 0.002;
        var expected = 1e9 * (1 - Math.Exp(-rate / 8760));
        Assert.Equal(expected, rollup.Trust.ExpectedLoss.Span[0], 1e-6);

        // What chance has broken has been counted before.
        harness.Set(rollup.Trust.ForgeryCost, 0).Step();
        Assert.Equal(expected, rollup.Trust.ExpectedLoss.Span[0], 1e-6);
    }

    /// <summary>However often proofs break, nobody forges more than twelve times a year.</summary>
    [Fact]
    public void No_more_is_lost_than_forgers_can_take()
    {
        var (rollup, harness) = Run(48 * Hour);
        harness.Set(rollup.Trust.Breaks, 1e6).Set(rollup.Trust.RepairTime, 24 * Hour).Step();
        Assert.InRange(rollup.Trust.ExpectedLoss.Span[0], 5.9e9 / 8760, 6e9 / 8760);
    }

    private static (Rollup Rollup, Harness Harness) Run(double upgradeWait)
    {
        var rollup = new Rollup();
        return (rollup, new Harness(rollup, 8, Hour).Set(rollup.Trust.ForgeryCost, 1e20)
            .Set(rollup.Trust.ProvingTime, 600).Set(rollup.Trust.UpgradeWait, upgradeWait).Start());
    }

    /// <summary>A billion, half of which a false claim takes in the mean.</summary>
    private sealed class Rollup : Component
    {
        public Trust Trust { get; } = new();

        protected override void Start(in Tick tick, int i) => Trust.Start(i);

        protected override void Step(in Tick tick, int i)
        {
            Trust.Step(tick, i, 0);
            Trust.Publish(tick, i, 1e9, 12, Temptation.Share(Trust.Forgery[i], 1e9, 4), 0.5);
        }
    }
}
