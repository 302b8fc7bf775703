using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

/// <summary>
/// The tests use three expected claims with a mean size of 1. The expected values were computed independently with 40
/// digits.
/// </summary>
public class CompoundPoissonTests
{
    private const double Tolerance = 1e-11;

    private static readonly CompoundPoisson AnnualClaims = new(count: 3, claim: 1);

    [Fact]
    public void The_distribution_function_matches_the_reference_value() =>
        Reference.AssertClose(0.814938772487, AnnualClaims.Cdf(5), Tolerance);

    [Fact]
    public void The_99th_percentile_matches_the_reference_value() =>
        Reference.AssertClose(10.7063757046, AnnualClaims.Quantile(0.99), Tolerance);

    [Fact]
    public void The_expected_excess_matches_the_reference_value() =>
        Reference.AssertClose(0.378085256071, AnnualClaims.ExpectedExcess(5), Tolerance);

    [Fact]
    public void A_year_without_claims_costs_nothing()
    {
        var none = new CompoundPoisson(0, 1);
        Assert.Equal((1, 0, 0), (none.Cdf(0), none.ExpectedExcess(0), none.Quantile(0.99)));
        Assert.Equal(0, AnnualClaims.Quantile(0.01));
        Assert.Equal(3, AnnualClaims.ExpectedExcess(0), 1e-12);
    }
}
