using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class SharedNoiseTests
{
    private const int Paths = 512, Repeats = 200;

    /// <summary>What the error of a difference says, against how much the difference really varies.</summary>
    [Theory]
    [InlineData("mean", 0.0), InlineData("mean", 0.8), InlineData("mean", 0.99)]
    [InlineData("es95", 0.0), InlineData("es95", 0.8), InlineData("es95", 0.99)]
    [InlineData("p90", 0.0), InlineData("p90", 0.8), InlineData("p90", 0.99)]
    [InlineData("prob", 0.8), InlineData("sd", 0.8)]
    public void The_error_of_a_difference_is_how_much_it_varies(string name, double correlation)
    {
        var statistic = StatisticCatalog.Find(name)!;
        var (sum, squares, told) = (0.0, 0.0, 0.0);
        for (var repeat = 0; repeat < Repeats; repeat++)
        {
            var (a, b) = Pair(repeat, correlation);
            var difference = Difference(statistic, a, b);
            sum += difference.Value / Repeats;
            squares += difference.Value * difference.Value / Repeats;
            told += difference.StandardError / Repeats;
        }

        // The spread of 200 differences is known to 5 %, that of a tail less well.
        Assert.InRange(told / Math.Sqrt(squares - sum * sum), 0.8, 1.25);
    }

    [Fact]
    public void Equal_cells_differ_by_nothing()
    {
        var (a, _) = Pair(0, 1);
        foreach (var name in new[] { "mean", "es99", "p95", "prob", "sd" })
        {
            var difference = Difference(StatisticCatalog.Find(name)!, a, a);
            Assert.Equal((0, 0, false), (difference.Value, difference.StandardError, IsBeyondNoise(difference)));
        }
    }

    [Fact]
    public void A_small_gain_on_every_path_is_beyond_noise()
    {
        var (a, _) = Pair(0, 1);
        double[] better = [.. a.Select(v => v - 0.01)];
        Assert.True(Difference(new Mean(), better, a).High < 0);
        Assert.False(IsBeyondNoise(SharedNoise.Difference(
            new Mean().Of(new Sample(better)), null, new Mean().Of(new Sample(a)), null)));
    }

    [Fact]
    public void What_no_path_has_met_stays_uncertain()
    {
        var never = new double[Paths];
        var once = new double[Paths];
        once[5] = 1;
        Assert.False(IsBeyondNoise(Difference(StatisticCatalog.Find("prob")!, once, never)));
    }

    private static bool IsBeyondNoise(Estimate difference) => difference.Low > 0 || difference.High < 0;

    private static Estimate Difference(Statistic statistic, double[] a, double[] b)
    {
        var (first, second) = (new Sample(a), new Sample(b));
        var (ofA, ofB) = (statistic.Of(first), statistic.Of(second));
        return SharedNoise.Difference(
            ofA, SharedNoise.Of(statistic, first, a, ofA.StandardError),
            ofB, SharedNoise.Of(statistic, second, b, ofB.StandardError));
    }

    /// <summary>Two normal samples of this correlation.</summary>
    private static (double[] A, double[] B) Pair(int repeat, double correlation)
    {
        var key = PhiloxKey.Of((ulong)repeat, "pairs");
        var (a, b) = (new double[Paths], new double[Paths]);
        for (var path = 0; path < Paths; path++)
        {
            var words = Philox.Words(((uint)path, 0, 0, 0), (key.K0, key.K1));
            a[path] = Gaussian.Inverse((words.W0 + 0.5) / 4294967296);
            b[path] = correlation * a[path] + Math.Sqrt(1 - correlation * correlation)
                * Gaussian.Inverse((words.W1 + 0.5) / 4294967296);
        }

        return (a, b);
    }
}
