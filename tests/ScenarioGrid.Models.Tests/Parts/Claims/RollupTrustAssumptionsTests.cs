using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

public class RollupTrustAssumptionsTests
{
    private const double Hour = 3600;

    [Fact]
    public void A_break_applies_immediately_and_a_fix_only_after_the_upgrade_delay()
    {
        var (rollup, harness) = Run(48 * Hour);
        harness.Set(rollup.RollupTrustAssumptions.ForgeryCost, 0).Step(10);
        Assert.Equal(0, rollup.RollupTrustAssumptions.DeployedForgeryCost.Span[0]);
        harness.Set(rollup.RollupTrustAssumptions.ForgeryCost, 1e20).Step(47);
        Assert.Equal(0, rollup.RollupTrustAssumptions.DeployedForgeryCost.Span[0]);
        harness.Step();
        Assert.Equal(1e20, rollup.RollupTrustAssumptions.DeployedForgeryCost.Span[0]);
    }

    /// <summary>
    /// There are 0.1 breaks a year, each open for three days. Forgeries occur at 12 a year during a break, and half of
    /// them succeed.
    /// </summary>
    [Fact]
    public void The_expected_loss_grows_with_the_time_that_a_break_stays_open()
    {
        var (rollup, harness) = Run(48 * Hour);
        harness.Set(rollup.RollupTrustAssumptions.Breaks, 0.1).Set(rollup.RollupTrustAssumptions.RepairTime, 24 * Hour)
            .Step();
        var exploitedBreaks = 0.1 * (1 - Math.Exp(-12 * 3 / 365.0));
        var rate = 0.5 / (1 / exploitedBreaks + 1.0 / 12);
        var expected = 1e9 * (1 - Math.Exp(-rate / 8760));
        Assert.Equal(expected, rollup.RollupTrustAssumptions.ExpectedLoss.Span[0], 1e-6);

        // A random break on the path is already included in the long-run rate.
        harness.Set(rollup.RollupTrustAssumptions.ForgeryCost, 0).Step();
        Assert.Equal(expected, rollup.RollupTrustAssumptions.ExpectedLoss.Span[0], 1e-6);
    }

    /// <summary>However often the proof system breaks, there are at most twelve forgeries a year.</summary>
    [Fact]
    public void The_expected_loss_is_capped_by_the_forgery_rate()
    {
        var (rollup, harness) = Run(48 * Hour);
        harness.Set(rollup.RollupTrustAssumptions.Breaks, 1e6).Set(rollup.RollupTrustAssumptions.RepairTime, 24 * Hour)
            .Step();
        Assert.InRange(rollup.RollupTrustAssumptions.ExpectedLoss.Span[0], 5.9e9 / 8760, 6e9 / 8760);
    }

    private static (Rollup Rollup, Harness Harness) Run(double upgradeWait)
    {
        var rollup = new Rollup();
        return (rollup, new Harness(rollup, paths: 8, Hour)
            .Set(rollup.RollupTrustAssumptions.ForgeryCost, 1e20)
            .Set(rollup.RollupTrustAssumptions.ProvingTime, 600)
            .Set(rollup.RollupTrustAssumptions.UpgradeWait, upgradeWait)
            .Start());
    }

    /// <summary>A rollup of 1bn USD, of which a fraudulent claim steals half on average.</summary>
    private sealed class Rollup : Component
    {
        public RollupTrustAssumptions RollupTrustAssumptions { get; } = new();

        protected override void Start(in Tick tick, int i) => RollupTrustAssumptions.Start(i);

        protected override void Step(in Tick tick, int i)
        {
            RollupTrustAssumptions.Step(tick, i, work: 0);
            var forgeryCost = RollupTrustAssumptions.DeployedForgeryCost[i];
            var attemptedShare = LogitAttackChoice.Share(forgeryCost, gain: 1e9, rationality: 4);
            RollupTrustAssumptions.Publish(tick, i, value: 1e9, rate: 12, tempted: attemptedShare, taken: 0.5);
        }
    }
}
