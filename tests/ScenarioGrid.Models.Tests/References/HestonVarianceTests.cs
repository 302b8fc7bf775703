namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/markets.txt.
/// </summary>
public class HestonVarianceTests
{
    [Fact]
    public void A_quarter_of_a_year_has_the_moments_of_the_closed_form() => ReferenceCases.Check("E9",
        HestonVariance.Mean(0.25, 0.64, 3, 0.7), HestonVariance.Variance(0.25, 0.64, 3, 0.7, 1.5));

    [Fact]
    public void The_variance_starts_at_its_initial_value_and_converges_to_its_stationary_moments()
    {
        Assert.Equal(
            (0.64, 0.0), (HestonVariance.Mean(0, 0.64, 3, 0.7), HestonVariance.Variance(0, 0.64, 3, 0.7, 1.5)));
        Assert.Equal(0.7, HestonVariance.Mean(years: 100, variance: 0.64, reversion: 3, mean: 0.7), 1e-12);
        Assert.Equal(
            0.7 * 1.5 * 1.5 / 6,
            HestonVariance.Variance(years: 100, variance: 0.64, reversion: 3, mean: 0.7, volatility: 1.5),
            1e-12);
    }
}
