using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

[Trait("Covers", "EveryKind")]
public class OracleAnswerTests
{
    [Fact]
    public void Every_price_oracle_has_the_standard_outputs_and_measures()
    {
        string[] outputs = ["price", "isValid", "isFresh", "isAccurate", "isHalted", "age", "error"];
        string[] measures = ["lag", "lagMax", "staleTime", "frozenTime", "falseShare"];

        // Skip the volatility surface, which publishes volatilities instead of a price.
        var oracles = BuiltInComponents.Catalog.Components.Values
            .Where(k => k.Family == Family.Oracles && k.FindPort("currentVariance") is null).ToArray();
        Assert.True(oracles.Length >= 6);
        Assert.All(oracles, kind =>
        {
            Assert.Contains(typeof(OracleAnswer), kind.Parts);
            Assert.All(outputs, o => Assert.Equal(LaneKind.Output, kind.FindPort(o)!.Kind));
            Assert.All(measures, m => Assert.NotEqual(Aggregation.None, kind.FindPort(m)!.Aggregation));
        });
    }

    [Theory]
    [InlineData(12, 1000, 100 / 1.05 / 1.05)]
    [InlineData(1800, 1000, 100 / 1.05 / 1.05)]
    [InlineData(60, 4000, 100 * 1.05 * 1.05)]
    [InlineData(60, 2100, 105)]
    public void The_rate_limit_does_not_depend_on_the_tick(double seconds, double underlying, double expected)
    {
        var oracle = new ExchangeRateOracle(new() { Answer = new() { MaxHourlyChange = new(0.05) } });
        var harness = new Harness(oracle, seconds: seconds).Set(oracle.UnderlyingPrice, 2000);
        harness.Set(oracle.MarketPrice, 100).Start();

        harness.Set(oracle.UnderlyingPrice, underlying).Step((int)(7200 / seconds));

        Assert.Equal(expected, oracle.OracleAnswer.Price.Span[0], 1e-9);
        Assert.Equal(underlying == 2100 ? 0 : seconds, oracle.OracleAnswer.FrozenTime.Span[0]);
    }

    [Fact]
    public void The_rate_limit_allows_for_the_time_since_the_previous_update()
    {
        var oracle = new ExchangeRateOracle(new() { Answer = new() { MaxHourlyChange = new(0.05) } });
        var harness = new Harness(oracle, seconds: 3600).Set(oracle.MarketPrice, 1).Start();

        harness.Set(oracle.UnderlyingPrice, 2).Set(oracle.OracleAnswer.Halted, 1).Step(2);
        Assert.Equal(1, oracle.OracleAnswer.Price.Span[0]);

        harness.Set(oracle.OracleAnswer.Halted, 0).Step();
        Assert.Equal(1.05 * 1.05 * 1.05, oracle.OracleAnswer.Price.Span[0], 1e-12);
    }

    [Fact]
    public void An_error_does_not_compound_on_a_halted_oracle_and_leaves_no_trace()
    {
        var oracle = new FixedPriceOracle(new());
        var answer = oracle.OracleAnswer;
        var harness = new Harness(oracle).Set(oracle.MarketPrice, 100).Set(answer.Halted, 1).Start();

        harness.Set(answer.PriceMultiple, 1.3).Step(5);
        Assert.Equal(130, answer.Price.Span[0], 1e-12);

        harness.Set(answer.PriceMultiple, 1).Step();
        Assert.Equal(100, answer.Price.Span[0]);
    }

    [Fact]
    public void Every_oracle_requires_a_source() =>
        Assert.All(BuiltInComponents.Catalog.Components.Values.Where(k => k.Family == Family.Oracles), kind =>
            Assert.Contains(kind.Slots, s => s.Required && s.Name is "venue" or "market" or "sources"));

    [Fact]
    public void A_fresh_price_far_from_the_market_is_false_and_a_rejected_one_is_frozen()
    {
        var oracle = new EmaOracle(new()
        {
            Record = new() { DeviationLimit = new(0.5) },
            Answer = new() { FalseLimit = new(0.1) },
        });
        var harness = new Harness(oracle);
        harness.Set(oracle.PoolObservations.VenueSpot, 100).Set(oracle.PoolObservations.MarketPrice, 100);
        harness.Set(oracle.PoolObservations.ChainIsUp, 1).Start().Step();
        (double, double, double) Measures() =>
            (oracle.OracleAnswer.FalseShare.Span[0], oracle.OracleAnswer.FrozenTime.Span[0],
                oracle.OracleAnswer.StaleTime.Span[0]);
        Assert.Equal((0, 0, 0), Measures());
        harness.Set(oracle.PoolObservations.MarketPrice, 120).Step();
        Assert.Equal((1, 0, 0), Measures());
        Assert.Equal(Math.Log(100 / 120.0), oracle.OracleAnswer.Error.Span[0], 1e-12);
        harness.Set(oracle.PoolObservations.VenueSpot, 200).Step();
        Assert.Equal((0, 12, 12), Measures());
        harness.Set(oracle.PoolObservations.ChainIsUp, 0).Step();
        Assert.Equal((0, 0, 12), Measures());
        Assert.Equal(24, oracle.OracleAnswer.Age.Span[0]);
    }
}
