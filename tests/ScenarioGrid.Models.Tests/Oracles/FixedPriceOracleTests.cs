using ScenarioGrid.Models.Oracles;

namespace ScenarioGrid.Models.Tests.Oracles;

public class FixedPriceOracleTests
{
    [Theory]
    [InlineData(Quantity.None, 0.99)]
    [InlineData(1, 1)]
    public void The_price_ignores_a_depeg_and_the_error_shows_it(double price, double expected)
    {
        var oracle = new FixedPriceOracle(new() { Price = new(price) });
        var answer = oracle.OracleAnswer;
        var harness = new Harness(oracle).Set(oracle.MarketPrice, 0.99).Start();
        Assert.Equal(Math.Log(expected / 0.99), answer.Error.Span[0], 1e-15);

        harness.Set(oracle.MarketPrice, 0.8).Step(100);

        Assert.Equal(expected, answer.Price.Span[0]);
        Assert.Equal(Math.Log(expected / 0.8), answer.Error.Span[0], 1e-15);
        Assert.Equal((1, 0, 1), (answer.IsValid.Span[0], answer.Age.Span[0], answer.FalseShare.Span[0]));
    }
}
