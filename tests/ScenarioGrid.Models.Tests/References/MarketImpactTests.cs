namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/order-books.txt.
/// </summary>
public class MarketImpactTests
{
    [Fact]
    public void The_power_law_equals_its_closed_form() => ReferenceCases.Check("Hy9",
        MarketImpact.PowerDepthMarginal(25, 1e4, 2), MarketImpact.PowerDepthAverage(25, 1e4, 2));

    [Fact]
    public void The_average_impact_is_the_mean_of_the_marginal_impacts() =>
        Gen.Select(Gen.Double[1, 1e4], Gen.Double[0.5, 4]).Sample((size, power) =>
        {
            const int Steps = 20_000;
            var mean = Enumerable.Range(0, Steps)
                .Average(n => MarketImpact.PowerDepthMarginal(size * (n + 0.5) / Steps, scale: 1e4, power));
            var average = MarketImpact.PowerDepthAverage(size, scale: 1e4, power);
            Assert.Equal(average, mean, 1e-3 * average);
        }, iter: 20);
}
