using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>Tests that no safeguard of a template is free.</summary>
public class StrictSafeguardTests
{
    /// <summary>The current settings of each template, which a proposal must repeat.</summary>
    private static readonly Dictionary<string, string[]> Current = new()
    {
        ["bridge"] = ["bridge.bucketCapacity: 300M USD", "bridge.bucketRate: 10M USD/d", "owner.threshold: 2"],
        ["rollup"] = ["rollup.window: 7d", "rollup.watchers: 1"],
        ["governance"] = ["dao.quorum: 400k tokens", "dao.timelock: 2d"],
    };

    [Theory]
    [InlineData("bridge", "bridge.bucketCapacity: 1 USD, bridge.bucketRate: 30M USD/d", "bridge.delayMax")]
    [InlineData("bridge", "bridge.bucketCapacity: 100k USD", "bridge.delayMax")]
    [InlineData("bridge", "bridge.bucketCapacity: 20M USD, bridge.bucketRate: 400k USD/d", "bridge.delayMax")]
    [InlineData("bridge", "bridge.bucketRate: 400k USD/d", "bridge.refillUsed")]
    [InlineData("bridge", "bridge.threshold: 19", "bridge.downtime")]
    [InlineData("bridge", "owner.threshold: 7", "owner.fixTime")]
    [InlineData("bridge", "owner.upgradeDelay: 90d", "owner.fixTime")]
    [InlineData("rollup", "rollup.window: 60d", "rollup.withdrawalDelay")]
    [InlineData("rollup", "owner.threshold: 12", "owner.fixTime")]
    [InlineData("rollup", "owner.upgradeDelay: 90d", "owner.fixTime")]
    [InlineData("governance", "dao.quorum: 6M tokens", "dao.quorumProbability")]
    [InlineData("governance", "dao.timelock: 30d", "dao.decisionTime")]
    public void An_absurdly_strict_setting_breaches_a_limit_that_the_current_one_meets(
        string template, string settings, string measure)
    {
        var proposal = settings.Split(", ").UnionBy(Current[template], setting => setting.Split(':')[0]);
        string[] overrides = ["paths=64", $"presets={{proposal: {{{string.Join(", ", proposal)}}}}}"];
        var campaign = CampaignLoader.Load(ExampleFiles.Paths[template], BuiltInComponents.Catalog, overrides);
        var limit = campaign.Limits.Single(candidate => candidate.Measure == campaign.IndexOfMeasure(measure));
        var statistic = campaign.Statistics.ToList().IndexOf(limit.Statistic);

        var results = CellRunner.Run(new ScenarioPlan(campaign), campaign.FirstCells);

        var estimates = results.Select(result => result.At(limit.Measure, statistic, campaign.Statistics.Count));
        Assert.Equal([Verdict.Pass, Verdict.Fail], estimates.Select(estimate => limit.Evaluate(estimate).Verdict));
    }
}
