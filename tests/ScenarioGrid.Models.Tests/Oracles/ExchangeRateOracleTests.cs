using ScenarioGrid.Models.Oracles;

namespace ScenarioGrid.Models.Tests.Oracles;

public class ExchangeRateOracleTests
{
    private const double Day = 86_400;

    [Fact]
    public void The_price_follows_the_underlying_and_ignores_a_depeg()
    {
        var (oracle, harness) = Start(new());

        harness.Set(oracle.UnderlyingPrice, 1000).Set(oracle.MarketPrice, 0.9 * 1200).Step();

        Assert.Equal(1200, oracle.OracleAnswer.Price.Span[0], 1e-9);
        Assert.Equal(-Math.Log(0.9), oracle.OracleAnswer.Error.Span[0], 1e-12);
        Assert.Equal(0, oracle.IsCapped.Span[0]);
    }

    [Theory]
    [InlineData(0.0968, 1.65, 1 + 0.0968 * 10 / 365)]
    [InlineData(0.0968, 0.7, 0.7)]
    [InlineData(Quantity.None, 1.65, 1.65)]
    public void The_cap_grows_linearly_from_the_snapshot_and_does_not_limit_a_fall(
        double maxGrowth, double multiple, double expected)
    {
        var (oracle, harness) = Start(new() { MaxRateGrowth = new(maxGrowth) });

        harness.Set(oracle.RateMultiple, multiple).Step(3);

        Assert.Equal(2400 * expected, oracle.OracleAnswer.Price.Span[0], 1e-9);
        Assert.Equal(expected < multiple, oracle.IsCapped.Span[0] == 1);
    }

    [Fact]
    public void A_yield_below_the_cap_is_passed_on()
    {
        var (oracle, harness) = Start(new() { MaxRateGrowth = new(0.0968), RateGrowth = new(0.04) });

        harness.Step(365);

        Assert.Equal(1.2 * Math.Exp(0.04), oracle.CappedRate.Span[0], 1e-12);
    }

    [Fact]
    public void A_snapshot_that_is_too_low_undervalues_the_token_from_the_start()
    {
        var (oracle, _) = Start(new() { MaxRateGrowth = new(0.0968), SnapshotRate = new(1.15), SnapshotAge = new(0) });

        Assert.Equal(2300, oracle.OracleAnswer.Price.Span[0], 1e-9);
        Assert.Equal(Math.Log(1.15 / 1.2), oracle.OracleAnswer.Error.Span[0], 1e-12);
    }

    [Fact]
    public void The_price_has_the_age_and_the_validity_of_the_underlying()
    {
        var (oracle, harness) = Start(new());

        harness.Set(oracle.UnderlyingAge, 900).Step();
        Assert.Equal((900, 1), (oracle.OracleAnswer.Age.Span[0], oracle.OracleAnswer.IsValid.Span[0]));

        harness.Set(oracle.UnderlyingIsValid, 0).Step();
        Assert.Equal(0, oracle.OracleAnswer.IsValid.Span[0]);
    }

    private static (ExchangeRateOracle Oracle, Harness Harness) Start(ExchangeRateOracle.Parameters parameters)
    {
        var oracle = new ExchangeRateOracle(parameters);
        var harness = new Harness(oracle, seconds: Day).Set(oracle.UnderlyingPrice, 2000).Set(oracle.MarketPrice, 2400);
        return (oracle, harness.Start());
    }
}
