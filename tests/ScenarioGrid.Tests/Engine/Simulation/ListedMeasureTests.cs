using System.Text.Json;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Schema;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>A measure that a component reports per instance in a list slot is named after that instance.</summary>
public class ListedMeasureTests
{
    [Fact]
    public void Each_venue_has_its_own_cost_measure_and_the_costs_can_be_summed()
    {
        var campaign = TestCampaigns.Parse(Text("router.cost.deep.mean"));
        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign), 0);
        double[] Values(string name) => values[campaign.Measures.ToList().FindIndex(m => m.Name == name)];
        var deep = Values("router.cost.deep");
        var thin = Values("router.cost.thin");
        Assert.All(deep.Zip(thin), c => Assert.True(c.First > c.Second && c.Second > 0));
        Assert.Equal(deep.Zip(thin, (a, b) => a + b), Values("all"));
        Assert.Equal("cost of execution of deep on average",
            MeasureLabels.Get(campaign, campaign.Objectives[0].Measure, "mean"));
    }

    [Theory]
    [InlineData("router.cost.mean", "router has no measure 'cost' (known: backlog, capitalEfficiency, cost.deep, ")]
    [InlineData("deep.liquidity.mean", "deep has no measure 'liquidity', which is a setting; name a measure that")]
    [InlineData("router.cost.deap.mean", "router.cost has no measure 'deap' (did you mean 'deep'?)")]
    public void The_error_for_an_unknown_measure_suggests_valid_names(string measure, string expected)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(Text(measure), BuiltInComponents.Catalog, problems);
        Assert.Contains(expected, problems.ToString(), StringComparison.Ordinal);
    }

    /// <summary>The substitute lists the venues in reverse order and has no order flow of its own.</summary>
    [Fact]
    public void A_substitute_reports_on_the_same_venue_regardless_of_list_order()
    {
        var campaign = TestCampaigns.Parse(Text("router.cost.deep.mean", "thin, deep") + SubstituteRouter);
        var plan = new ScenarioPlan(campaign);
        var cell = Assert.Single(CellRunner.Run(plan, [0]));
        var (measure, statistic) = campaign.CriterionStatistics()[0];
        var expected = cell.At(measure, statistic, campaign.Statistics.Count).Value;
        Assert.InRange(Assert.Single(cell.StressCases)[0].Value / expected, 0.999, 1.001);
    }

    [Fact]
    public void A_substitute_must_list_the_instance_that_an_objective_refers_to()
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(
            Text("router.cost.deep.mean", "thin") + SubstituteRouter, BuiltInComponents.Catalog, problems);
        Assert.Equal(
            "other cannot replace router: an objective or limit uses router.cost.deep, and other has no such measure",
            Assert.Single(problems.Sorted()).Message);
    }

    /// <summary>A list entry that refers to a slot can be a different instance in each cell.</summary>
    [Fact]
    public void A_list_entry_that_refers_to_a_slot_is_named_after_the_slot()
    {
        var campaign = TestCampaigns.Parse(Text("other.cost.twap.venue.mean", "twap.venue"));
        Assert.Equal("cost of execution of twap.venue on average",
            MeasureLabels.Get(campaign, campaign.Objectives[0].Measure, "mean"));
    }

    [Fact]
    public void The_schema_accepts_a_measure_of_an_instance_with_a_hyphen()
    {
        using var schema = JsonDocument.Parse(CampaignSchema.Generate(BuiltInComponents.Catalog, _ => ""));
        var objective = schema.RootElement.GetProperty("properties").GetProperty("objectives")
            .GetProperty("additionalProperties").GetProperty("anyOf")[0].GetProperty("pattern").GetString()!;
        Assert.Matches(objective, "minimise router.cost.uni-v3.mean");
    }

    private const string SubstituteRouter = "uncertainties: {router: [other]}\n";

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
            vaults: {kind: cdp-lending, oracle: feed, router: router, debt: 100M USD, policy: top-up}
          stress:
            - {at: 30m, shock: price-jump, market: eth, size: -30 %, fall: 40m, recovery: 24h}
        measures: {all: router.cost.deep + router.cost.thin}
        objectives: {cost: minimise {{measure}}}

        """;
}
