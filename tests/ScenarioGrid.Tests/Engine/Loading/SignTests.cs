using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests that a wrong sign, comparison or unit cannot make a campaign harmless.</summary>
public class SignTests
{
    [Theory]
    [InlineData("pool.impermanentLoss.p5 > -5 %", "pool.impermanentLoss.p95 < 5 %")]
    [InlineData("pool.impermanentLoss.p95 < 5", "pool.impermanentLoss.p95 < 0.05")]
    [InlineData("bridge.stolen.prob <= 100 %", "bridge.stolen.prob < 100 %")]
    [InlineData("bridge.stolen.es99 >= 0 USD", "bridge.stolen.es99 > 0 USD")]
    [InlineData("bridge.stolen.mean > -1M USD", "bridge.stolen.mean <= 0 USD")]
    [InlineData("bridge.quorumLoss > -1M USD", "bridge.quorumLoss < 1M USD")]
    [InlineData("feed.lagMax.p5 > -5 %", "feed.lagMax.p95 < 500 %")]
    [InlineData("feed.market.drawdown.p95 < 20", "feed.market.drawdown.p95 < 20 %")]
    [InlineData("p*.fees.p5 >= 0 USD", "p*.fees.p5 >= 1 USD")]
    [InlineData("left.p95 <= 1M USD", "left.p5 >= 0 USD")]
    [InlineData("net.sd >= 0 USD", "net.mean >= 0 USD")]
    [InlineData("shares.p95 <= 200 %", "shares.p95 <= 150 %")]
    [InlineData("cost.mean >= 0 USD", "cost.mean < 1M USD")]
    [InlineData("negated.prob < 5 %", "net.prob < 5 %")]
    public void A_limit_is_rejected_only_if_nothing_can_breach_it(string alwaysMet, string control)
    {
        AssertRejected("ALWAYS_MET", () => Parse("-30 %", $"limits: [{alwaysMet}]"));
        Assert.Single(Parse("-30 %", $"limits: [{control}]").Limits);
    }

    [Theory]
    [InlineData("fund.lost.p95 > -20 %", true)]
    [InlineData("twice.p95 > -20 %", true)]
    [InlineData("fund.lost.p95 < 20 %", false)]
    [InlineData("fund.lost.p95 < -1 %", false)]
    [InlineData("gain.p5 > -20 %", false)]
    public void A_negative_floor_on_a_loss_is_a_mistake_of_sign(string limit, bool isRejected)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read($$"""
            version: 1
            campaign: sign
            paths: 80
            scenario:
              horizon: 1h
              instances:
                eth: {kind: gbm-market}
                feed: {kind: push-feed, market: eth}
                pool: {kind: constant-product-venue, market: eth}
                fund: {kind: balanced-portfolio, oracle: feed, router: pool}
            measures: {twice: 2 * fund.lost, gain: -1 * fund.lost}
            limits:
              - {{limit}}
            """, BuiltInComponents.Catalog, problems);

        Assert.Equal(isRejected ? "ALWAYS_MET" : null, problems.Sorted().SingleOrDefault()?.Code);
    }

    [Theory]
    [InlineData("35 %")]
    [InlineData("0.35")]
    public void A_rise_without_a_sign_is_rejected_with_both_signs(string size)
    {
        var message = AssertRejected("SIGN", () => Parse(size));

        Assert.Contains($"-{size}", message, StringComparison.Ordinal);
        Assert.Contains($"+{size}", message, StringComparison.Ordinal);
        AssertRejected("SIGN", () => Parse("-30 %").WithOverrides([$"move.size={size}"]));
    }

    [Theory]
    [InlineData("sweep: {move.size: [10 %, +20 %]}")]
    [InlineData("uncertainties: {move.size: [10 %, +20 %]}")]
    [InlineData("assumptions: {move.size: [10 %, +20 %]}")]
    public void Zero_and_varied_sizes_need_no_sign(string section) =>
        Assert.Single(Parse("0 %", $"{section}\nlimits: [eth.price.p50 > 1 USD]").Shocks);

    [Theory]
    [InlineData("-30 %", true), InlineData("-40 %", false)]
    public void An_uncertainty_that_repeats_the_base_case_is_reported(string size, bool isReported)
    {
        var campaign = Parse("-30 %", $"uncertainties: {{move.size: [{size}]}}\nlimits: [eth.price.p50 > 1 USD]");

        Assert.Equal(isReported, campaign.Warnings.Any(warning => warning.Code == "NO_EFFECT"));
    }

    [Theory]
    [InlineData("+35 %")]
    [InlineData("+0.35")]
    [InlineData("'+0.35'")]
    public void A_rewritten_campaign_keeps_the_sign(string size)
    {
        var campaign = Parse(size);
        var form = new WhatIfInputs(Parse("-30 %"));
        string[] texts =
        [
            campaign.WithPaths(32).Text,
            CanonicalText.From(campaign.Text),
            WhatIfEditor.Apply(form, [new(EditKind.Today, "move.size", size.Trim('\''))]),
        ];

        foreach (var text in texts)
        {
            var inputs = new WhatIfInputs(CampaignLoader.Parse(text, BuiltInComponents.Catalog)).All;
            var shown = inputs.Single(input => input.Name == "move.size").Value;
            Assert.True(shown is "+35 %" or "+0.35", shown);
        }
    }

    [Fact]
    public void A_proposed_value_that_looks_like_an_increase_is_rejected() =>
        AssertRejected("SIGN", () => Parse("-30 %", "presets: {proposal: {feed.deviation: +2 %}}"));

    private static string AssertRejected(string code, Func<Campaign> load)
    {
        var error = Assert.Single(Assert.Throws<CampaignException>(load).Diagnostics);
        Assert.Equal(code, error.Code);
        return error.Message;
    }

    private static Campaign Parse(string size, string sections = "")
    {
        var text = $$"""
            version: 1
            campaign: signs
            paths: 16
            scenario:
              horizon: 4h
              tick: 10m
              instances:
                eth: {kind: gbm-market}
                feed: {kind: push-feed, market: eth}
                pool: {kind: constant-product-venue, market: eth}
                bridge: {kind: multisig-bridge}
              stress:
                - {name: move, at: 1h, shock: price-jump, size: {{size}}, market: eth}
            measures:
              negated: -1 * bridge.stolen
              left: 1M USD + negated
              net: pool.fees + negated
              shares: pool.impermanentLoss + eth.drawdown
              cost: 5 % * pool.liquidity + bridge.quorumLoss + pool.fees
            {{sections}}
            """;
        return CampaignLoader.Parse(text, BuiltInComponents.Catalog);
    }
}
