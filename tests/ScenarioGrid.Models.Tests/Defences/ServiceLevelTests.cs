using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Defences;

public class ServiceLevelTests
{
    private const double Hour = 3600;

    private static readonly ServiceLevel.Parameters Patient = new() { Hold = new(3 * Hour) };

    [Fact]
    public void Without_a_shock_nothing_is_lost()
    {
        var all = Follow(Patient, 100, _ => 1);
        Assert.Equal((1, 0, 0), (all.Lowest, all.Lost, all.LowTime));
        Assert.Equal((0, 0, 0), (all.Recovery, all.IsLow, all.Failures));
    }

    /// <summary>Areas above curves of straight lines, by hand: triangles and rectangles.</summary>
    [Fact]
    public void The_area_lost_is_that_above_the_curve()
    {
        var jump = Follow(Patient, 20, t => t < 2 ? 1 : t < 5 ? 0.4 : Math.Min(0.4 + (t - 5) * 0.1, 1));
        Assert.Equal(3.6, jump.Lost, 1e-9);
        Assert.Equal(0.82, 1 - jump.Lost / 20, 1e-9);
        var ramps = Follow(Patient, 20, t => t < 3 ? 1 - 0.2 * t : t < 7 ? 0.4 : Math.Min(0.4 + (t - 7) * 0.075, 1));
        Assert.Equal(5.7, ramps.Lost, 1e-9);
    }

    /// <summary>1 - L exp(-t / tau): area L tau (1 - exp(-T / tau)), back at x after tau ln(L / (1 - x)).</summary>
    [Fact]
    public void An_exponential_recovery_has_its_area_and_time()
    {
        var all = Follow(Patient, 48, t => 1 - 0.7 * Math.Exp(-t / 12));
        Assert.Equal(8.24614863333, all.Lost, 1e-5);
        Assert.Equal(31.6686879554, all.Recovery, 0.011);
        Assert.Equal(0.3, all.Lowest, 1e-3);
    }

    [Fact]
    public void Shocks_that_overlap_are_one_loss_and_others_are_not()
    {
        double Two(double gap) =>
            Follow(Patient, 60, t => t is >= 10 and < 14 || (t >= 14 + gap && t < 20 + gap) ? 0.5 : 1).Recovery;

        Assert.Equal((12, 6), (Math.Round(Two(2), 6), Math.Round(Two(4), 6)));
    }

    [Fact]
    public void What_is_not_back_to_stay_when_the_scenario_ends_has_not_recovered()
    {
        foreach (var (back, recovery, isLow) in new[] { (50.0, 10, 1), (38, 10, 1), (36, 6, 0) })
        {
            var all = Follow(Patient, 40, t => t >= 30 && t < back ? 0 : 1);
            Assert.Equal((recovery, isLow), (Math.Round(all.Recovery, 6), all.IsLow));
        }
    }

    [Fact]
    public void A_part_serves_as_well_as_its_worst_side()
    {
        var desk = new ServiceLevel(new());
        var harness = Calm(desk, 60).Step();
        void Is(double level, Lane input, double value, double normal)
        {
            harness.Set(input, value).Step();
            Assert.Equal((level, 1), (Math.Round(desk.PartLevel[1].Span[0], 9), desk.PartLevel[0].Span[0]));
            Assert.Equal(desk.PartLevel[1].Span[0], desk.Level.Span[0]);
            harness.Set(input, normal);
        }

        Is(0, desk.IsUp[1], 0, 1);
        Is(0, desk.IsFresh[1], 0, 1);
        Is(0.9, desk.Availability[1], 0.9, 1);
        Is(0.8, desk.Backing[1], 0.8, 1);
        Is(0.7, desk.Haircut[1], 0.3, 0);
        Is(1, desk.Depth100[1], 5e5, 1e6);
        Is(0.5, desk.Depth100[1], 2.5e5, 1e6);
        Is(1, desk.Delay[1], 1.5 * Hour, Hour / 2);
        Is(0.25, desk.Delay[1], 6 * Hour, Hour / 2);
    }

    [Fact]
    public void A_failure_spreads_to_the_parts_that_fail_after_it()
    {
        var desk = new ServiceLevel(new());
        var harness = Calm(desk, 60, parts: 5).Step();
        Assert.Equal(0, desk.Failures.Span[0]);
        harness.Set(desk.IsUp[2], 0).Step();
        Assert.Equal((1, 0), (desk.Failures.Span[0], desk.Spread.Span[0]));
        harness.Set(desk.IsUp[2], 1).Set(desk.Backing[0], 0.4).Set(desk.Backing[1], 0.6).Step();
        Assert.Equal((2, 0.25), (desk.Failures.Span[0], desk.Spread.Span[0]));
    }

    /// <summary>Hours of a service that follows a curve, seen in the middle of ticks of 36 s.</summary>
    private static (double Lowest, double Lost, double LowTime, double Recovery, double IsLow, double Failures) Follow(
        ServiceLevel.Parameters p, double hours, Func<double, double> curve)
    {
        const double Tick = 0.01;
        var desk = new ServiceLevel(p);
        var ticks = (int)Math.Round(hours / Tick);
        var (lowest, lost, low) = (1.0, 0.0, 0.0);
        var harness = Calm(desk, Tick * Hour, ticks);
        for (var tick = 0; tick < ticks; tick++)
        {
            harness.Set(desk.Backing[0], curve((tick + 0.5) * Tick)).Step();
            lowest = Math.Min(lowest, desk.Level.Span[0]);
            (lost, low) = (lost + desk.Lost.Span[0] / Hour, low + desk.LowTime.Span[0] / Hour);
        }

        return (lowest, lost, low, desk.RecoveryTime.Span[0] / Hour, desk.IsLow.Span[0], desk.Failures.Span[0]);
    }

    private static Harness Calm(ServiceLevel desk, double seconds, int ticks = 1000, int parts = 2)
    {
        var harness = new Harness(desk, seconds: seconds, count: ticks, lists: parts);
        for (var part = 0; part < parts; part++)
        {
            harness.Set(desk.IsUp[part], 1).Set(desk.IsFresh[part], 1).Set(desk.Availability[part], 1)
                .Set(desk.Backing[part], 1).Set(desk.Depth100[part], 1e6).Set(desk.Delay[part], Hour / 2);
        }

        return harness;
    }
}
