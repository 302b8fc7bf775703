using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public sealed class ProposalSettingTests
{
    private const string Text = """
        version: 1
        campaign: proposal
        paths: 64
        scenario:
          horizon: 2h
          instances:
            eth: {kind: gbm-market}
            feed: {kind: push-feed, market: eth, heartbeat: 1h, deviation: 1 %}
          stress:
            - {at: 1h, name: crash, shock: price-jump, market: eth, size: -30 %, fall: 40m}
        current: {feed.heartbeat: 1h}
        presets:
          proposal: {feed.heartbeat: 30m}
        limits: [eth.price.p50 > 1 USD]
        """;

    [Theory]
    [InlineData("feed.heartbeat=10m", 3600, 600)]
    [InlineData("current.feed.heartbeat=10m", 600, 1800)]
    public void A_bare_override_of_a_decided_setting_changes_the_proposal(string text, int current, int proposed)
    {
        var campaign = Bind(new DiagnosticBag(), text)!;

        var cells = new CellGrid(campaign.Sweep, campaign.Seed);
        Assert.Equal([current], cells.Settings(campaign.Current!.Value));
        Assert.Equal([proposed], cells.Settings(campaign.Proposal!.Value));
    }

    [Fact]
    public void An_override_of_a_group_cannot_bypass_the_proposal()
    {
        var errors = new DiagnosticBag();

        Assert.Null(Bind(errors, "current={}", "fee*.heartbeat=24h"));
        Assert.Contains("in the proposal", errors.ToString(), StringComparison.Ordinal);
        Assert.NotNull(Bind(new DiagnosticBag(), "current={}", "fee*.deviation=2 %"));
    }

    [Theory]
    [InlineData("presets.proposal.crash.size=-5 %")]
    [InlineData("presets.proposal.crash.severity=0.1")]
    [InlineData("sweep={crash.size: [-30 %, -5 %]}", "presets.proposal.crash.size=-5 %")]
    public void A_proposal_cannot_soften_a_shock_even_without_objectives(params string[] overrides)
    {
        var errors = new DiagnosticBag();

        Assert.Null(Bind(errors, overrides));
        Assert.True(errors.HasErrors);
        Assert.NotNull(Bind(new DiagnosticBag(), "crash.size=-5 %"));
    }

    private static Campaign? Bind(DiagnosticBag errors, params string[] overrides) => CampaignSource
        .Open("proposal.yaml", Encoding.UTF8.GetBytes(Text), BuiltInComponents.Catalog, errors)!
        .Bind(overrides, errors);
}
