using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Tests.Markets;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class NormalJumpsTests
{
    private static readonly NormalJumps Jumps = new(Mean: -0.05, Deviation: 0.08);

    [Fact]
    public void The_sum_has_the_mean_and_variance_of_a_compound_Poisson_sum()
    {
        const double count = 0.7;
        double[] sums = [.. Enumerable.Range(0, 5000).Select(CreateTick).SelectMany(tick =>
            Enumerable.Range(0, tick.Vectors).SelectMany(i => Values(Jumps.Sum(tick.Words(0, i), count))))];

        MarketRig.AssertMean(count * Jumps.Mean, sums);
        MarketRig.AssertMean(count * Jumps.Variance, [.. sums.Select(s => Math.Pow(s - count * Jumps.Mean, 2))]);
    }

    [Fact]
    public void The_no_jump_shortcut_applies_only_when_every_count_is_0() =>
        Gen.Select(Gen.Double[0, 2], Gen.Double[0.0001, 0.9999]).Sample((mean, uniform) => Assert.True(
            !NormalJumps.HasNoJumps(mean, uniform) || Counts.Poisson(mean, uniform) == 0));

    // Half of the squared deviation is 0.0032.
    [Fact]
    public void Growth_is_the_expected_relative_jump() =>
        Assert.Equal(Math.Exp(-0.05 + 0.0032) - 1, Jumps.Growth, 1e-15);

    private static Tick CreateTick(int tick) => new(
        tick, 5000, 1, 0, Vec.MaxWidth, PhiloxKey.Create(1, "jumps"), default);

    private static IEnumerable<double> Values(Vec sum) => Enumerable.Range(0, Vec.Width).Select(i => sum[i]);
}
