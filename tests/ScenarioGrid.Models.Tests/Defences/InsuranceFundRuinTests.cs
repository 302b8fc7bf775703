using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Defences;

/// <summary>Tests against values computed independently to 40 digits.</summary>
public class InsuranceFundRuinTests
{
    private const double Tolerance = 1e-11;

    [Fact]
    public void The_ruin_probability_matches_the_reference_value()
    {
        var probability = InsuranceFund.ComputeRuinProbability(capital: 10, claim: 1, loading: 0.2);
        Reference.AssertClose(0.157396335698, probability, Tolerance);
    }

    [Fact]
    public void A_ruin_probability_of_one_percent_requires_twenty_two_mean_claims_of_capital()
    {
        var capital = InsuranceFund.ComputeRequiredCapital(probability: 0.01, claim: 5, loading: 0.25);
        Reference.AssertClose(109.550665867, capital, Tolerance);
    }

    [Fact]
    public void Ruin_is_certain_without_a_premium_loading()
    {
        Assert.Equal(1, InsuranceFund.ComputeRuinProbability(capital: 1e9, claim: 1, loading: 0));
        Assert.Equal(
            double.PositiveInfinity, InsuranceFund.ComputeRequiredCapital(probability: 0.01, claim: 1, loading: -0.1));
    }
}
