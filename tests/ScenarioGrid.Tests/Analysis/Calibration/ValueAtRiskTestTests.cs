using ScenarioGrid.Analysis.Calibration;

namespace ScenarioGrid.Tests.Analysis.Calibration;

/// <summary>The reference values are from P. Jorion, "Value at Risk", 3rd edition (2007), chapter 6.</summary>
public class ValueAtRiskTestTests
{
    [Theory]
    [InlineData(0.99, 510, 2, 10)]
    [InlineData(0.99, 1000, 5, 16)]
    [InlineData(0.95, 510, 17, 35)]
    [InlineData(0.95, 1000, 38, 64)]
    public void Kupiecs_test_has_the_published_regions_of_non_rejection(
        double confidence, int periods, int lowest, int highest)
    {
        var accepted = Enumerable.Range(0, 100)
            .Where(count => Test(confidence, periods, period => period < count).KupiecPValue >= 0.05);

        Assert.Equal(Enumerable.Range(lowest, highest - lowest + 1), accepted);
    }

    [Fact]
    public void The_exceedances_of_JP_Morgan_in_1998_have_the_published_statistics()
    {
        // There were 20 exceedances in 252 days, and 6 of them followed another.
        static bool IsExceeded(int day) => (day % 10 == 1 && day < 140) || (day % 10 == 2 && day < 60);

        Assert.Equal(3.91, Test(0.95, 252, IsExceeded).KupiecStatistic, 0.005);
        Assert.Equal(9.53, Test(0.95, 253, IsExceeded).IndependenceStatistic, 0.005);
        Assert.Equal(Math.Exp(-(3.91 + 9.53) / 2), Test(0.95, 252, IsExceeded).ChristoffersenPValue, 5e-5);
    }

    [Fact]
    public void The_outcome_gives_the_reason_for_a_rejection()
    {
        Assert.Equal(ValueAtRiskOutcome.NotRejected, Test(0.99, 1000, period => period % 100 == 50).Outcome);
        Assert.Equal(ValueAtRiskOutcome.DependentExceedances, Test(0.99, 1000, period => period / 10 == 5).Outcome);
        Assert.Equal(ValueAtRiskOutcome.TooManyExceedances, Test(0.99, 1000, _ => true).Outcome);
        Assert.Equal(ValueAtRiskOutcome.TooFewExceedances, Test(0.99, 1000, _ => false).Outcome);
        Assert.Equal(ValueAtRiskOutcome.TooFewData, Test(0.99, 50, _ => false).Outcome);
    }

    private static ValueAtRiskTest Test(double confidence, int periods, Func<int, bool> isExceeded) =>
        new(3600, confidence, [.. Enumerable.Range(0, periods).Select(isExceeded)]);
}
