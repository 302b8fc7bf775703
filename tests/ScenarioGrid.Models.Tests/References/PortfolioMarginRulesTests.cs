namespace ScenarioGrid.Models.Tests.References;

/// <summary>Published cases of Derive's portfolio margin (v2-core, numbers 12, 18, 20 and 29 of the tests of its risk
/// manager).</summary>
public class PortfolioMarginRulesTests
{
    private const double Bitcoin = 95_663.50604850;

    [Fact]
    public void The_margin_of_short_options_matches_the_published_cases()
    {
        Check((-11_824.8587039591, -14_604.0481201448), -12_939.3120204433,
            Bitcoin, 95_776.67392708939, 794_852, 0.15, new HeldOption(-1, 100_000, 1, 0.453803924321583));
        Check((-18_851.8408119083, -22_163.8204401029), -15_603.2630804875,
            Bitcoin, 95_923.63240250274, 1_399_652, 0.17, new HeldOption(-1, 100_000, -1, 0.4547630768795904));
        Check((-25.96404757080802, -35.75844560967082), -22.155960343314,
            2681.6029851, 2682.9997436016715, 794_852, 0.15,
            new(-1, 4000, 1, 0.8795543651099665), new(1, 4200, 1, 0.8833255402190362));
    }

    [Fact]
    public void The_margin_of_a_perpetual_matches_the_published_case()
    {
        var margin = PortfolioMarginRules.Tested.Compute(3000, 3000, 794_852, 0, [], 1, 3100, cash: 10);
        Assert.Equal(
            (-481.4, -608, -558),
            (Math.Round(margin.Maintenance, 9), Math.Round(margin.Initial, 9), Math.Round(margin.Worst, 9)));
    }

    private static void Check((double Maintenance, double Initial) expected, double expectedWorst, double price,
        double forward, double seconds, double rate, params HeldOption[] held)
    {
        var (maintenance, initial, worst) = PortfolioMarginRules.Tested.Compute(price, forward, seconds, rate, held);
        Assert.Equal(expected.Maintenance, maintenance, 1e-8);
        Assert.Equal(expected.Initial, initial, 1e-8);
        Assert.Equal(expectedWorst, worst, 1e-8);
    }
}
