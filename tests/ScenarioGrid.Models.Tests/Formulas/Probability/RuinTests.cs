using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

/// <summary>Numbers of an independent script of 40 digits.</summary>
public class RuinTests
{
    private const double Near = 1e-11;

    [Fact]
    public void The_odds_of_ruin_fall_with_capital_by_the_loading() =>
        Reference.AssertClose(0.157396335698, Ruin.Odds(10, 1, 0.2), Near);

    [Fact]
    public void Capital_for_one_percent_is_twenty_two_mean_claims() =>
        Reference.AssertClose(109.550665867, Ruin.Capital(0.01, 5, 0.25), Near);

    [Fact]
    public void Without_a_loading_no_capital_lasts() =>
        Assert.Equal((1, double.PositiveInfinity), (Ruin.Odds(1e9, 1, 0), Ruin.Capital(0.01, 1, -0.1)));
}
