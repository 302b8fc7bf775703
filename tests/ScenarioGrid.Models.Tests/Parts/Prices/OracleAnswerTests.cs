using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Tests.Parts.Prices;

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
