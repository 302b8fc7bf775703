using ScenarioGrid.Models.Defences;

namespace ScenarioGrid.Models.Tests.Defences;

public class ServiceLevelTests
{
    private const double Hour = 3600;

    private static readonly ServiceLevel.Parameters ThreeHourHold = new() { Hold = new(3 * Hour) };

    [Fact]
    public void No_service_is_lost_without_a_shock()
    {
        var result = Simulate(ThreeHourHold, hours: 100, _ => 1);
        Assert.Equal((1, 0, 0), (result.Lowest, result.Lost, result.DegradedTime));
        Assert.Equal((0, 0, 0), (result.Recovery, result.IsDegraded, result.Failures));
    }

    /// <summary>The curves are piecewise linear, so the expected areas are sums of triangles and rectangles.</summary>
    [Fact]
    public void Lost_service_is_the_area_above_the_service_curve()
    {
        var jump = Simulate(ThreeHourHold, hours: 20, t => t switch
        {
            < 2 => 1,
            < 5 => 0.4,
            _ => Math.Min(0.4 + (t - 5) * 0.1, 1),
        });
        Assert.Equal(3.6, jump.Lost, 1e-9);
        Assert.Equal(0.82, 1 - jump.Lost / 20, 1e-9);
        var ramps = Simulate(ThreeHourHold, hours: 20, t => t switch
        {
            < 3 => 1 - 0.2 * t,
            < 7 => 0.4,
            _ => Math.Min(0.4 + (t - 7) * 0.075, 1),
        });
        Assert.Equal(5.7, ramps.Lost, 1e-9);
    }

    /// <summary>
    /// The service level is 1 - 0.7 * exp(-t / 12) after t hours. The lost service over 48 hours is 0.7 * 12 * (1 -
    /// exp(-4)), and the level of 0.95 is reached after 12 * ln(0.7 / 0.05) hours.
    /// </summary>
    [Fact]
    public void An_exponential_recovery_matches_the_closed_form_area_and_time()
    {
        var result = Simulate(ThreeHourHold, hours: 48, t => 1 - 0.7 * Math.Exp(-t / 12));
        Assert.Equal(8.24614863333, result.Lost, 1e-5);
        Assert.Equal(31.6686879554, result.Recovery, 0.011);
        Assert.Equal(0.3, result.Lowest, 1e-3);
    }

    [Fact]
    public void Shocks_separated_by_less_than_the_hold_time_count_as_one_outage()
    {
        double RecoveryWithGap(double gap)
        {
            double Level(double t) => t is >= 10 and < 14 || (t >= 14 + gap && t < 20 + gap) ? 0.5 : 1;
            return Simulate(ThreeHourHold, hours: 60, Level).Recovery;
        }

        Assert.Equal((12, 6), (Math.Round(RecoveryWithGap(2), 6), Math.Round(RecoveryWithGap(4), 6)));
    }

    [Fact]
    public void A_recovery_that_has_not_lasted_for_the_hold_time_at_the_end_does_not_count()
    {
        foreach (var (outageEnd, recovery, isDegraded) in new[] { (50.0, 10, 1), (38, 10, 1), (36, 6, 0) })
        {
            var result = Simulate(ThreeHourHold, hours: 40, t => t >= 30 && t < outageEnd ? 0 : 1);
            Assert.Equal((recovery, isDegraded), (Math.Round(result.Recovery, 6), result.IsDegraded));
        }
    }

    [Fact]
    public void The_level_of_a_part_is_the_minimum_of_its_indicators()
    {
        var monitor = new ServiceLevel(new());
        var harness = AtFullService(monitor, seconds: 60).Step();
        void AssertLevel(double level, Lane input, double value, double normal)
        {
            harness.Set(input, value).Step();
            var actual = Math.Round(monitor.PartLevel[1].Span[0], 9);
            Assert.Equal((level, 1), (actual, monitor.PartLevel[0].Span[0]));
            Assert.Equal(monitor.PartLevel[1].Span[0], monitor.Level.Span[0]);
            harness.Set(input, normal);
        }

        AssertLevel(0, monitor.IsOperating[1], 0, 1);
        AssertLevel(0.9, monitor.ServedShare[1], 0.9, 1);
        AssertLevel(0.8, monitor.HeldShare[1], 0.8, 1);
        AssertLevel(1, monitor.Depth[1], 5e5, 1e6);
        AssertLevel(0.5, monitor.Depth[1], 2.5e5, 1e6);
        AssertLevel(1, monitor.Delay[1], 1.5 * Hour, Hour / 2);
        AssertLevel(0.25, monitor.Delay[1], 6 * Hour, Hour / 2);
    }

    [Fact]
    public void The_spread_counts_the_parts_that_fail_after_the_first()
    {
        var monitor = new ServiceLevel(new());
        var harness = AtFullService(monitor, seconds: 60, parts: 5).Step();
        Assert.Equal(0, monitor.Failures.Span[0]);
        harness.Set(monitor.IsOperating[2], 0).Step();
        Assert.Equal((1, 0), (monitor.Failures.Span[0], monitor.Spread.Span[0]));
        harness.Set(monitor.IsOperating[2], 1).Set(monitor.HeldShare[0], 0.4).Set(monitor.HeldShare[1], 0.6).Step();
        Assert.Equal((2, 0.25), (monitor.Failures.Span[0], monitor.Spread.Span[0]));
    }

    /// <summary>
    /// Simulates a service level that follows a curve, sampled at the middle of 36 s ticks. Times are in hours.
    /// </summary>
    private static Outcome Simulate(ServiceLevel.Parameters p, double hours, Func<double, double> curve)
    {
        const double TickHours = 0.01;
        var monitor = new ServiceLevel(p);
        var ticks = (int)Math.Round(hours / TickHours);
        var lowest = 1.0;
        var lost = 0.0;
        var degradedTime = 0.0;
        var harness = AtFullService(monitor, TickHours * Hour, ticks);
        for (var tick = 0; tick < ticks; tick++)
        {
            harness.Set(monitor.HeldShare[0], curve((tick + 0.5) * TickHours)).Step();
            lowest = Math.Min(lowest, monitor.Level.Span[0]);
            lost += monitor.Lost.Span[0] / Hour;
            degradedTime += monitor.DegradedTime.Span[0] / Hour;
        }

        var recovery = monitor.RecoveryTime.Span[0] / Hour;
        return new Outcome(lowest, lost, degradedTime, recovery, monitor.IsDegraded.Span[0], monitor.Failures.Span[0]);
    }

    private static Harness AtFullService(ServiceLevel monitor, double seconds, int ticks = 1000, int parts = 2)
    {
        var harness = new Harness(monitor, seconds: seconds, count: ticks, lists: parts);
        for (var part = 0; part < parts; part++)
        {
            harness.Set(monitor.IsOperating[part], 1).Set(monitor.ServedShare[part], 1)
                .Set(monitor.HeldShare[part], 1).Set(monitor.Depth[part], 1e6).Set(monitor.Delay[part], Hour / 2);
        }

        return harness;
    }

    private sealed record Outcome(
        double Lowest, double Lost, double DegradedTime, double Recovery, double IsDegraded, double Failures);
}
