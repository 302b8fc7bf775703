using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class SubstituteInstanceTests
{
    private const string Calm = "volatility: 40 %/yr";
    private const string Turbulent = "volatility: 300 %/yr";

    [Fact]
    public void A_substitute_instance_inherits_the_wiring_shocks_and_correlations_of_the_original()
    {
        var (_, substituted) = Run(Calm, Turbulent, "uncertainties: {eth: [other]}");
        var (campaign, written) = Run(Turbulent, Calm, "uncertainties: {}");
        Assert.Equal(
            campaign.CriterionStatistics().Select(j => written.At(j.Measure, j.Statistic, campaign.Statistics.Count)),
            Assert.Single(substituted.StressCases));
        Assert.NotEqual(written.Estimates, substituted.Estimates);
    }

    [Theory]
    [InlineData("eth: [other], btc: [other]")]
    [InlineData("eth: [btc], btc: [other]")]
    public void An_instance_cannot_take_part_in_two_substitutions(string uncertainties)
    {
        var problems = new DiagnosticBag();
        var text = Text(Calm, Turbulent, $"uncertainties: {{{uncertainties}}}");
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        Assert.Contains("is used in two substitutions", Assert.Single(problems.Sorted()).Message,
            StringComparison.Ordinal);
    }

    private static (Campaign Campaign, CellResult Cell) Run(string eth, string other, string uncertainties)
    {
        var campaign = TestCampaigns.Parse(Text(eth, other, uncertainties));
        var plan = new ScenarioPlan(campaign);
        return (campaign, Assert.Single(CellRunner.Run(plan, [0])));
    }

    private static string Text(string eth, string other, string uncertainties) => $$"""
        version: 1
        campaign: stand-in
        paths: 72
        scenario:
          horizon: 4h
          tick: 10m
          instances:
            eth: {kind: gbm-market, {{eth}}}
            other: {kind: gbm-market, {{other}}}
            btc: {kind: gbm-market}
            pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 30 bps}
            twap: {kind: twap-oracle, venue: pool, window: 30m}
            vaults: {kind: cdp-lending, oracle: twap, router: pool, debt: 60M USD, policy: top-up}
          correlations: [{between: [eth, btc], correlation: 0.8}]
          stress:
            - {at: 1h, shock: price-jump, market: eth, size: -40 %, fall: 40m, recovery: 24h}
        objectives:
          robustness: minimise vaults.badDebt.es95
          scalability: minimise eth.price.mean
        limits: [vaults.badDebt.mean < 1B USD]
        {{uncertainties}}
        """;
}
