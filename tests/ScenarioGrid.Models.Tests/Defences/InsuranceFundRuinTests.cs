using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Defences;

/// <summary>Numbers of an independent script of 40 digits.</summary>
public class InsuranceFundRuinTests
{
    private const double Near = 1e-11;

    [Fact]
    public void The_odds_of_ruin_fall_with_capital_by_the_loading() =>
        Reference.AssertClose(0.157396335698, InsuranceFund.OddsOfRuin(10, 1, 0.2), Near);

    [Fact]
    public void Capital_for_one_percent_is_twenty_two_mean_claims() =>
        Reference.AssertClose(109.550665867, InsuranceFund.CapitalFor(0.01, 5, 0.25), Near);

    [Fact]
    public void Without_a_loading_no_capital_lasts() =>
        Assert.Equal((1, double.PositiveInfinity),
            (InsuranceFund.OddsOfRuin(1e9, 1, 0), InsuranceFund.CapitalFor(0.01, 1, -0.1)));
}
