using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>
/// Parameters such as a borrow cap that are turned off with <c>none</c>, in campaign files and sweeps.
/// </summary>
public class NoLimitTests
{
    /// <summary>Returns a small lending campaign with more top-level keys.</summary>
    internal static string Text(string extraKeys) => $$"""
        version: 1
        campaign: caps
        seed: 1
        paths: 16
        scenario:
          horizon: 2h
          tick: 10m
          instances:
            eth: {kind: gbm-market}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, market: eth}
            twap: {kind: twap-oracle, venue: pool}
            vaults: {kind: cdp-lending, chain: chain, oracle: twap, router: pool, policy: top-up}
        {{extraKeys}}
        """;

    [Fact]
    public void None_and_zero_are_different_levels()
    {
        var grid = Grid("sweep: {vaults.borrowCap: [0 USD, 50M USD, none]}");
        Assert.Equal([0, 50e6, Quantity.None], Enumerable.Range(0, 3).Select(cell => grid.Settings(cell)[0]));
        Assert.Equal("none", grid.Axes[0].FormatValue(Quantity.None));
    }

    [Theory]
    [InlineData("[1M USD, none, 2M USD]", 1)]
    [InlineData("[1M USD, 2M USD]", 2)]
    [InlineData("{from: 1M USD, to: 3M USD, steps: 3}", 3)]
    public void A_current_setting_of_none_is_never_matched_to_a_numeric_level(string levels, long cell)
    {
        var campaign = TestCampaigns.Parse(
            Text($"sweep: {{vaults.borrowCap: {levels}}}\ncurrent: {{vaults.borrowCap: none}}"));
        Assert.Equal(cell, campaign.Current);
        Assert.Equal(Quantity.None, new CellGrid(campaign.Sweep, 1).Settings(cell)[0]);
    }

    [Fact]
    public void A_sampled_design_does_not_interpolate_towards_none()
    {
        var grid = Grid("sweep: {vaults.borrowCap: [1M USD, none], twap.window: {from: 1m, to: 1h, steps: 2}, "
            + "sample: {design: sobol, points: 8}}");
        var values = Enumerable.Range(0, 8).Select(cell => grid.Settings(cell)[0]);
        Assert.Equal([1e6, Quantity.None], values.Distinct().Order());
    }

    [Theory]
    [InlineData("vaults.borrowCap: {from: 1M USD, to: none, steps: 3}")]
    [InlineData("twap.window: [none]")]
    [InlineData("twap.truncation: [0]")]
    [InlineData("twap.breakLimit: [0 %]")]
    public void A_misplaced_none_or_zero_is_rejected_with_one_message(string axis)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(Text($"sweep: {{{axis}}}"), BuiltInComponents.Catalog, problems);
        var problem = Assert.Single(problems.Sorted());
        Assert.Equal("RANGE", problem.Code);
        Assert.Contains("none", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_reverse_stress_test_does_not_scale_a_step_from_none()
    {
        var campaign = TestCampaigns.Parse(Text("""
            uncertainties: {twap.truncation: [100], eth.volatility: [200 %/yr]}
            limits: [vaults.badDebt.mean < 1M USD]
            """));
        var direction = Assert.Single(StressDirection.FromCampaign(campaign));
        Assert.Equal("eth.volatility", direction.Inputs.Single().Axis.Name);
    }

    private static CellGrid Grid(string extraKeys) => new(TestCampaigns.Parse(Text(extraKeys)).Sweep, 1);
}
