using System.Text.Json;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Schema;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>What a component tells of each instance in a list has the name of that instance.</summary>
public class ListedMeasureTests
{
    [Fact]
    public void Each_venue_has_a_cost_of_its_own_and_they_add_up()
    {
        var campaign = Written.Campaign(Text("router.cost.deep.mean"));
        var values = PathTrace.Values(new ScenarioPlan(campaign), 0);
        double[] Of(string name) => values[campaign.Measures.ToList().FindIndex(m => m.Name == name)];
        var (deep, thin) = (Of("router.cost.deep"), Of("router.cost.thin"));
        Assert.All(deep.Zip(thin), c => Assert.True(c.First > c.Second && c.Second > 0));
        Assert.Equal(deep.Zip(thin, (a, b) => a + b), Of("all"));
        Assert.Equal("cost of execution of deep on average",
            MeasureWords.Of(campaign, campaign.Objectives[0].Measure, "mean"));
    }

    [Theory]
    [InlineData("router.cost.mean", "router has no measure 'cost' (known: backlog, capitalEfficiency, cost.deep, ")]
    [InlineData("router.cost.deap.mean", "router.cost has no measure 'deap' (did you mean 'deep'?)")]
    public void A_wrong_name_is_told_with_those_that_are_right(string measure, string told)
    {
        var problems = new Problems();
        CampaignFile.Read(Text(measure), BuiltInComponents.Catalog, problems);
        Assert.Contains(told, problems.ToString(), StringComparison.Ordinal);
    }

    /// <summary>The stand-in has the venues the other way round, and no flow of its own.</summary>
    [Fact]
    public void A_stand_in_tells_of_the_same_venue_wherever_it_lists_it()
    {
        var campaign = Written.Campaign(Text("router.cost.deep.mean", "thin, deep") + Across);
        var plan = new ScenarioPlan(campaign);
        var runner = new CellRunner(plan, ScenarioFactory.Instances(plan), [0]);
        while (!runner.IsDone)
        {
            runner.Advance(10_000);
        }

        var cell = Assert.Single(runner.TakeResults());
        var (measure, statistic) = campaign.Judged()[0];
        var expected = cell.At(measure, statistic, campaign.Statistics.Count).Value;
        Assert.InRange(Assert.Single(cell.Worlds)[0].Value / expected, 0.999, 1.001);
    }

    [Fact]
    public void A_stand_in_must_list_whom_a_judged_measure_tells_of()
    {
        var problems = new Problems();
        CampaignFile.Read(Text("router.cost.deep.mean", "thin") + Across, BuiltInComponents.Catalog, problems);
        Assert.Equal("other cannot take the place of router: router.cost.deep is judged, and other has none",
            Assert.Single(problems.Sorted()).Message);
    }

    /// <summary>Who is in a list by a slot may be another one in each cell.</summary>
    [Fact]
    public void Who_is_listed_by_a_slot_has_the_name_of_the_slot()
    {
        var campaign = Written.Campaign(Text("other.cost.twap.venue.mean", "twap.venue"));
        Assert.Equal("cost of execution of twap.venue on average",
            MeasureWords.Of(campaign, campaign.Objectives[0].Measure, "mean"));
    }

    [Fact]
    public void Editors_know_a_measure_of_somebody_with_a_hyphen()
    {
        using var schema = JsonDocument.Parse(CampaignSchema.Text(BuiltInComponents.Catalog, _ => ""));
        var objective = schema.RootElement.GetProperty("properties").GetProperty("objectives")
            .GetProperty("additionalProperties").GetProperty("pattern").GetString()!;
        Assert.Matches(objective, "minimise router.cost.uni-v3.mean");
    }

    private const string Across = "across: {router: [other]}\n";

    private static string Text(string measure, string others = "deep") => $$"""
        version: 1
        campaign: routed
        seed: 3
        paths: 8
        scenario:
          horizon: 2h
          tick: 1m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            deep: {kind: constant-product-venue, market: eth, liquidity: 90M USD}
            thin: {kind: constant-product-venue, market: eth, liquidity: 10M USD}
            router: {kind: optimal-router, venues: [deep, thin]}
            other: {kind: optimal-router, venues: [{{others}}]}
            twap: {kind: twap-oracle, venue: thin}
            feed: {kind: push-feed, market: eth}
            vaults: {kind: cdp-lending, oracle: feed, router: router, debt: 100M USD}
          stress:
            - {at: 30m, shock: price-jump, market: eth, size: -30 %}
        measures: {all: router.cost.deep + router.cost.thin}
        objectives: {cost: minimise {{measure}}}

        """;
}
