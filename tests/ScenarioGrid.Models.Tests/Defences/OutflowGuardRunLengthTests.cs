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
}
