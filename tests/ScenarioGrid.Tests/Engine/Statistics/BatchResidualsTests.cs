using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class BatchResidualsTests
{
    private const int Paths = 512;
    private const int Repeats = 200;

    /// <summary>Compares the estimated standard error with the standard deviation over repeated samples.</summary>
    [Theory]
    [InlineData("mean", 0.0), InlineData("mean", 0.8), InlineData("mean", 0.99)]
    [InlineData("es95", 0.0), InlineData("es95", 0.8), InlineData("es95", 0.99)]
    [InlineData("p90", 0.0), InlineData("p90", 0.8), InlineData("p90", 0.99)]
    [InlineData("prob", 0.8), InlineData("sd", 0.8)]
    public void The_standard_error_of_a_difference_matches_its_empirical_spread(string name, double correlation)
    {
        var statistic = StatisticCatalog.Find(name)!;
        var sum = 0.0;
        var squares = 0.0;
        var estimatedError = 0.0;
        for (var repeat = 0; repeat < Repeats; repeat++)
        {
            var (a, b) = Pair(repeat, correlation);
            var difference = Difference(statistic, a, b);
            sum += difference.Value / Repeats;
            squares += difference.Value * difference.Value / Repeats;
            estimatedError += difference.StandardError / Repeats;
        }

        // The standard deviation of 200 differences has a relative error of 5 %, and more for tail statistics.
        Assert.InRange(estimatedError / Math.Sqrt(squares - sum * sum), 0.8, 1.25);
    }

    [Fact]
    public void Identical_cells_have_zero_difference_and_zero_error()
    {
        var (a, _) = Pair(0, 1);
        foreach (var name in new[] { "mean", "es99", "p95", "prob", "sd" })
        {
            var difference = Difference(StatisticCatalog.Find(name)!, a, a);
            Assert.Equal((0, 0, false), (difference.Value, difference.StandardError, IsSignificant(difference)));
        }
    }

    [Fact]
    public void A_small_gain_on_every_path_is_significant_only_when_paired()
    {
        var (a, _) = Pair(0, 1);
        double[] better = [.. a.Select(v => v - 0.01)];
        Assert.True(Difference(new Mean(), better, a).High < 0);
        Assert.False(IsSignificant(BatchResiduals.Difference(
            new Mean().Evaluate(new Sample(better)), null, new Mean().Evaluate(new Sample(a)), null)));
    }

    [Fact]
    public void A_single_event_does_not_differ_significantly_from_none()
    {
        var never = new double[Paths];
        var once = new double[Paths];
        once[5] = 1;
        Assert.False(IsSignificant(Difference(StatisticCatalog.Find("prob")!, once, never)));
    }

    private static bool IsSignificant(Estimate difference) => difference.Low > 0 || difference.High < 0;

    private static Estimate Difference(Statistic statistic, double[] a, double[] b)
    {
        var first = new Sample(a);
        var second = new Sample(b);
        var estimateA = statistic.Evaluate(first);
        var estimateB = statistic.Evaluate(second);
        return BatchResiduals.Difference(
            estimateA, BatchResiduals.Compute(statistic, first, a, estimateA.StandardError),
            estimateB, BatchResiduals.Compute(statistic, second, b, estimateB.StandardError));
    }

    /// <summary>Returns two normal samples with the given correlation.</summary>
    private static (double[] A, double[] B) Pair(int repeat, double correlation)
    {
        var key = PhiloxKey.Create((ulong)repeat, "pairs");
        var a = new double[Paths];
        var b = new double[Paths];
        for (var path = 0; path < Paths; path++)
        {
            var words = Philox.Generate(new((uint)path, 0, 0, 0), key);
            a[path] = Gaussian.Inverse((words.W0 + 0.5) / 4294967296);
            b[path] = correlation * a[path] + Math.Sqrt(1 - correlation * correlation)
                * Gaussian.Inverse((words.W1 + 0.5) / 4294967296);
        }

        return (a, b);
    }
}
