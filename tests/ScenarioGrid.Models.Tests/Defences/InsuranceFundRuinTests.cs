using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Defences;

/// <summary>Tests against values computed independently to 40 digits.</summary>
public class InsuranceFundRuinTests
{
    private const double Near = 1e-11;

    [Fact]
    public void The_ruin_probability_matches_the_reference_value() =>
        Reference.AssertClose(0.157396335698, InsuranceFund.ComputeRuinProbability(10, 1, 0.2), Near);

    [Fact]
    public void A_ruin_probability_of_one_percent_requires_twenty_two_mean_claims_of_capital() =>
        Reference.AssertClose(109.550665867, InsuranceFund.ComputeRequiredCapital(0.01, 5, 0.25), Near);

    [Fact]
    public void Ruin_is_certain_without_a_premium_loading() =>
        Assert.Equal((1, double.PositiveInfinity),
            (InsuranceFund.ComputeRuinProbability(1e9, 1, 0), InsuranceFund.ComputeRequiredCapital(0.01, 1, -0.1)));
}
