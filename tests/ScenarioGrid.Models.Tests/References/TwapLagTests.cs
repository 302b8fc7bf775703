namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/oracles.txt.
/// </summary>
public class TwapLagTests
{
    [Fact]
    public void Standard_deviations_match_the_closed_forms()
    {
        double[] deviations = [TwapLag.Deviation(0.8, 600), TwapLag.Deviation(0.8, 1800)];
        ReferenceCases.Check("T11", [.. deviations, .. deviations.Select(TwapLag.MeanAbsolute)]);
        ReferenceCases.Check("T12", TwapLag.DeviationOfBlocks(volatility: 0.8, blockSeconds: 12, blocks: 150));
        ReferenceCases.Check("T13", TwapLag.DeviationOfExponential(0.8, 600));
    }

    // Simulates 2000 paths over 5 time constants of 600 s. The 6 s steps reduce the standard deviation by 0.5 %.
    [Fact]
    public void A_simulated_exponential_average_matches_the_closed_form()
    {
        const int Paths = 2000;
        var errors = new double[Paths];
        var decay = LaneMath.Exp(-6.0 / 600);
        var scale = 0.8 * Math.Sqrt(6 / Tick.SecondsPerYear);
        for (var step = 0; step < 500; step++)
        {
            var tick = new Tick(step, 500, 6, 0, Paths, PhiloxKey.Create(1, "lag"), PhiloxKey.Create(1, ""));
            for (var i = 0; i < Paths / Vec.Width; i++)
            {
                (decay * (Vec.Load(errors, i) - scale * tick.Normal(0, i))).Store(errors, i);
            }
        }

        var ratio = Math.Sqrt(errors.Average(e => e * e)) / TwapLag.DeviationOfExponential(0.8, 600);
        Assert.Equal(0.995, ratio, 4 / Math.Sqrt(2 * Paths));
    }

    [Fact]
    public void Feed_update_intervals_match_the_closed_forms()
    {
        ReferenceCases.Check(
            "T14",
            TwapLag.ExitSeconds(0.8, 0.005),
            TwapLag.PushSeconds(volatility: 0.8, threshold: 0.005, heartbeatSeconds: 3600));
        Assert.Equal(1231.875, TwapLag.PushSeconds(volatility: 0.8, threshold: 0.005, heartbeatSeconds: 1e9), 1e-3);
    }

    [Fact]
    public void The_mean_of_many_short_blocks_converges_to_the_continuous_mean() =>
        Assert.Equal(
            TwapLag.Deviation(0.8, 1800),
            TwapLag.DeviationOfBlocks(volatility: 0.8, blockSeconds: 0.018, blocks: 100_000),
            1e-7);

    [Fact]
    public void A_jump_has_no_effect_after_the_window()
    {
        Assert.Equal(0.3, TwapLag.ErrorOfJump(jump: -0.3, age: 0, window: 1800));
        Assert.Equal(0.15, TwapLag.ErrorOfJump(jump: -0.3, age: 900, window: 1800), 1e-15);
        Assert.Equal(0, TwapLag.ErrorOfJump(jump: -0.3, age: 1800, window: 1800));
        Assert.Equal(0, TwapLag.ErrorOfJump(jump: -0.3, age: 2000, window: 1800));
    }

    // A window of 1800 s has the variance of 600 s of diffusion. The volatility is 150 %, and z is 3.09.
    [Fact]
    public void The_threshold_buffer_is_the_normal_quantile_of_the_lag() =>
        Assert.Equal(
            Math.Exp(-3.09 * 1.5 * Math.Sqrt(600.0 / 31_536_000)), TwapLag.ThresholdBuffer(1.5, 1800, 3.09), 1e-15);
}
