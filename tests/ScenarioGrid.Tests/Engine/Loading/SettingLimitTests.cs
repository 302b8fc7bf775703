using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests of what limits and sums may name. The gate's cases test the verdicts of limits on settings.</summary>
public sealed class SettingLimitTests
{
    private const string Scenario = """
        version: 1
        campaign: rules
        paths: 8
        scenario:
          horizon: 2h
          tick: 1h
          instances:
            big-bridge: {kind: multisig-bridge, tvl: 60M USD, signers: 9, threshold: 5}
            chain: {kind: proof-of-stake-chain}
            rollup: {kind: optimistic-rollup, chain: chain}
            small: {kind: on-chain-pricer, positions: 10, pricingError: 1 %, positionValue: 1k USD}
            large-one: {kind: on-chain-pricer, positions: 70, pricingError: 1 %, positionValue: 1k USD}

        """;

    [Theory]
    [InlineData("rollup.tvl < 1M USD", "EXPRESSION", "both a setting and a measure")]
    [InlineData("big-bridge.limit >= 1", "EXPRESSION", "not a number")]
    [InlineData("big-bridge.threshold >= 0", "ALWAYS_MET", "never below")]
    [InlineData("big-bridge.threshold.p95 >= 5", "UNKNOWN_MEASURE", "threshold")]
    public void A_limit_that_cannot_name_a_setting_gets_one_message(string limit, string code, string advice)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read($"{Scenario}limits: [{limit}]", BuiltInComponents.Catalog, problems);

        var error = Assert.Single(problems.Sorted());
        Assert.Equal(code, error.Code);
        Assert.Contains(advice, error.Message, StringComparison.Ordinal);
    }

    /// <summary>The two accounts are misvalued by 100 and 700 USD.</summary>
    [Theory]
    [InlineData("large-one.priceError - small.priceError", 600)]
    [InlineData("large-one.priceError - 50 USD - 2 * small.priceError + 1 USD", 451)]
    [InlineData("small.priceError - 3 USD * large-one.positions", -110)]
    [InlineData("small.priceError - -5 USD", 105)]
    public void A_minus_sign_subtracts_the_next_term(string sum, double expected)
    {
        var means = CampaignRun.Means($"{Scenario}measures: {{gap: {sum}}}\nobjectives: {{gap: minimise gap.mean}}");

        Assert.Equal(expected, means("gap"), 1e-6);
    }
}
