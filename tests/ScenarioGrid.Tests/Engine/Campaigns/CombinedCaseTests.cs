using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Campaigns;

/// <summary>The choice of levels for the case with all uncertainties at their worst.</summary>
public class CombinedCaseTests
{
    [Theory]
    [InlineData(600_000, 1.2)]
    [InlineData(490_000, 1.2)]
    [InlineData(100_000, 1)]
    public void A_harsher_crash_is_left_out_only_if_its_loss_is_clearly_lower(double loss, double severity)
    {
        string[] overrides =
            ["uncertainties={venue.depthScale: [0.5], crash.severity: [1.2]}", "limits=[lending.badDebt.p99 < 1M USD]"];
        var campaign = CampaignLoader.Load(ExampleFiles.Paths["aave-v3"], BuiltInComponents.Catalog, overrides);

        var settings = Combine(campaign, loss);

        Assert.Equal([0.5, severity], settings);
    }

    [Theory]
    [InlineData("price-jump, fall: 40m, market: eth, size: -20 %", "size: [-40 %]", 490_000, -0.4)]
    [InlineData("price-jump, fall: 40m, market: eth, size: -20 %", "size: [-40 %]", 100_000, -0.2)]
    [InlineData("price-jump, fall: 40m, market: eth, size: +20 %", "size: [0 %]", 500_000, 0)]
    [InlineData("price-jump, fall: 40m, market: eth, size: +20 %", "size: [40 %]", 490_000, 0.4)]
    [InlineData("price-jump, fall: 40m, market: eth, size: -20 %", "size: [40 %]", 490_000, -0.2)]
    [InlineData("price-jump, market: eth, fall: 40m, recovery: 1h", "recovery: [0s]", 490_000, 0)]
    [InlineData("liquidity-flight, venue: pool, fraction: 50 %", "fraction: [75 %]", 490_000, 0.75)]
    [InlineData("chain-halt, chain: chain, for: 10m", "for: [12m]", 490_000, 720)]
    public void Sampling_error_does_not_remove_a_listed_form_of_a_shock(
        string shock, string uncertainty, double loss, double expected)
    {
        var problems = new DiagnosticBag();
        var text = $$"""
            version: 1
            campaign: combined
            paths: 384
            scenario:
              horizon: 24h
              tick: 1m
              instances:
                eth: {kind: gbm-market}
                chain: {kind: proof-of-stake-chain, market: eth}
                feed: {kind: push-feed, market: eth, chain: chain}
                pool: {kind: constant-product-venue, market: eth, chain: chain}
                lending: {kind: cdp-lending, oracle: feed, router: pool, chain: chain, policy: top-up}
              stress:
                - {name: event, at: 1h, shock: {{shock}}}
            uncertainties:
              pool.liquidity: [1M USD]
              event.{{uncertainty}}
            limits: [lending.badDebt.mean < 1M USD]
            """;
        var campaign = CampaignFile.Read(text, BuiltInComponents.Catalog, problems);

        Assert.True(campaign is not null, problems.ToString());
        Assert.Equal(expected, Combine(campaign, loss)[1], tolerance: 1e-12);
    }

    /// <summary>Returns the combined levels, given the second stress case's loss. The base case loses 500k.</summary>
    private static double[] Combine(Campaign campaign, double loss)
    {
        Estimate[] Around(double value) => [.. campaign.CriterionStatistics().Select(
            _ => new Estimate(value, value - 50_000, value + 50_000, 50_000 / Estimate.Z, 384))];
        return StressCaseSettings.Get(campaign, 2, Around(500_000), [Around(490_000), Around(loss)]);
    }
}
