using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Defences;

public class OutflowGuardRunLengthTests
{
    private const double Tolerance = 0.02;

    // The values are from the R package spc at commit 06b743d (Brook and Evans 1972; Waldmann 1986; Lucas and Crosier
    // 1982).
    [Theory]
    [InlineData(0.5, 3, 0, 117.595704228)]
    [InlineData(0.5, 3, 0.5, 17.350516570)]
    [InlineData(0, 10, -0.25, 2071.572)]
    [InlineData(0, 10, -0.125, 400.281389)]
    [InlineData(0, 10, 0, 124.661564)]
    [InlineData(0, 10, 0.25, 36.711626)]
    [InlineData(0, 10, 1, 10.747255)]
    public void The_run_length_matches_published_tables(
        double slack, double threshold, double shift, double expected) =>
        Reference.AssertClose(expected, OutflowGuard.AverageRunLength(slack, threshold, shift), Tolerance);

    [Theory]
    [InlineData(1)]
    [InlineData(1.5)]
    [InlineData(2)]
    [InlineData(5)]
    public void The_run_length_is_within_a_tenth_of_the_exact_one_at_the_largest_allowed_slack(double threshold)
    {
        var kind = BuiltInComponents.Catalog.Components["outflow-guard"];
        var slack = kind.Parameters[kind.IndexOf("slack")].High;
        Reference.AssertClose(
            ComputeExactRunLength(slack, threshold), OutflowGuard.AverageRunLength(slack, threshold, shift: 0), 0.1);
    }

    [Fact]
    public void The_exact_run_length_matches_published_tables() =>
        Reference.AssertClose(117.595704228, ComputeExactRunLength(slack: 0.5, threshold: 3), 1e-3);

    // The alarm rate is the inverse of the run length.
    [Theory]
    [InlineData(4, 0, 167.683789)]
    [InlineData(4, 0.25, 74.224028)]
    [InlineData(4, 1, 8.383132)]
    [InlineData(5, 0, 465.443506029)]
    [InlineData(5, 1, 10.375969922)]
    public void The_two_sided_alarm_rate_is_the_sum_of_the_one_sided_rates(
        double threshold, double shift, double expected)
    {
        var rate = 1 / OutflowGuard.AverageRunLength(slack: 0.5, threshold, shift)
            + 1 / OutflowGuard.AverageRunLength(slack: 0.5, threshold, -shift);
        Reference.AssertClose(expected, 1 / rate, Tolerance);
    }

    /// <summary>
    /// Iterates Page's integral equations for the length of one excursion of the sum from 0, and for the probability
    /// that it ends in an alarm. Their ratio is the run length.
    /// </summary>
    private static double ComputeExactRunLength(double slack, double threshold)
    {
        const int Cells = 100;
        var width = threshold / Cells;
        double[] sums = [.. Enumerable.Range(0, Cells).Select(cell => (cell + 0.5) * width), 0];
        var lengths = new double[sums.Length];
        var alarms = new double[sums.Length];
        for (var round = 0; round < 40; round++)
        {
            foreach (var (from, sum) in sums.Index())
            {
                var length = 1.0;
                var alarm = Gaussian.Cdf(sum - slack - threshold);
                for (var to = 0; to < Cells; to++)
                {
                    var z = sums[to] - sum + slack;
                    var probability = width * Math.Exp(-0.5 * z * z) / Math.Sqrt(2 * Math.PI);
                    length += probability * lengths[to];
                    alarm += probability * alarms[to];
                }

                lengths[from] = length;
                alarms[from] = alarm;
            }
        }

        return lengths[^1] / alarms[^1];
    }
}
