using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Analysis.Attribution;

public class CostBenefitTests
{
    private const string Text = """
        version: 1
        campaign: money
        paths: 64
        scenario:
          horizon: 73d
          tick: 1d
          instances:
            eth: {kind: merton-jump-market}
            ethereum: {kind: proof-of-stake-chain, market: eth}
            bridge: {kind: multisig-bridge, chain: ethereum, market: eth, signers: 9, threshold: 5, limit: both,
              dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
        measures: {upkeep: bridge.runningCost + 10k USD/yr * bridge.signers}
        costs:
          thefts: bridge.expectedLoss
          upkeep-twice: 2 * upkeep
          capital: 5 %/yr * bridge.tvl
        sweep: {bridge.keyRotation: [0.5 /yr, 4 /yr], bridge.threshold: [5, 7]}
        current: {bridge.keyRotation: 0.5 /yr, bridge.threshold: 5}
        uncertainties: {}
        objectives: {cost: minimise totalCost.mean}
        """;

    [Fact]
    public void A_fixed_amount_in_a_sum_is_scaled_with_that_sum()
    {
        var text = Text.Replace("10k USD/yr * bridge.signers", "-2M USD", StringComparison.Ordinal);
        var campaign = TestCampaigns.Parse(text);
        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign), 0);
        double GetValue(string measure) => values[campaign.IndexOfMeasure(measure)][0];

        Assert.Equal(2 * GetValue("bridge.runningCost") - 4e6, GetValue("upkeep-twice"), 1e-6);
        Assert.Equal(GetValue("thefts") + GetValue("upkeep-twice") + GetValue("capital"), GetValue("totalCost"), 1e-3);
    }

    [Fact]
    public void Cost_items_add_up_to_the_total_and_annual_rates_are_scaled_to_the_horizon()
    {
        var campaign = TestCampaigns.Parse(Text);
        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign), 0);
        double[] GetValues(string measure) => values[campaign.IndexOfMeasure(measure)];

        // The horizon of 73 days is a fifth of a year. The bridge holds 300M USD by default and has 9 signers.
        Assert.All(GetValues("capital"), c => Assert.Equal(0.05 * 300e6 / 5, c, 1e-3));
        Assert.All(GetValues("upkeep").Zip(GetValues("bridge.runningCost")),
            u => Assert.Equal(u.Second + 9 * 10_000 / 5.0, u.First, 1e-6));
        Assert.All(Enumerable.Range(0, 64), path => Assert.Equal(
            GetValues("thefts")[path] + 2 * GetValues("upkeep")[path] + GetValues("capital")[path],
            GetValues("totalCost")[path],
            1e-3));
    }

    [Fact]
    public void Each_cost_item_is_compared_path_by_path()
    {
        var campaign = TestCampaigns.Parse(Text);
        double[][] GetValues(long cell) => PathTrace.ComputeValues(new ScenarioPlan(campaign), cell);

        var change = CostBenefit.Compute(campaign, from: 0, to: 3, GetValues);

        Assert.Equal(["thefts", "upkeep twice", "capital", "total cost"], change.Lines.Select(l => l.Cause));
        Assert.Equal(change.Lines.SkipLast(1).Sum(l => l.Increase.Value), change.Lines[^1].Increase.Value, 1e-3);
        Assert.Equal(-change.Lines[^1].Increase.Value, change.NetBenefit.Value);
        Assert.Equal((0, 0), (change.Lines[2].Increase.Value, change.Lines[2].Increase.StandardError));
    }

    // Spending 25k USD a year prevents 80 % of five losses of 15k USD each, which is a return of 1.4.
    [Fact]
    public void Added_costs_and_savings_give_the_return_on_security_investment()
    {
        var campaign = TestCampaigns.Parse(Text);
        double[][] GetValues(double losses, double upkeep) => [.. campaign.Measures.Select(m => m.Name switch
        {
            "thefts" => new[] { losses, losses },
            "upkeep-twice" => [upkeep, upkeep],
            _ => [0.0, 0],
        })];

        var change = CostBenefit.Compute(
            campaign, from: 0, to: 1, cell => cell == 0 ? GetValues(75_000, upkeep: 0) : GetValues(15_000, 25_000));

        Assert.Equal(1.4, (change.Savings - change.AddedCosts) / change.AddedCosts, 1e-12);
    }

    [Theory]
    [InlineData("thefts: bridge.delay", "UNIT")]
    [InlineData("thefts: 5k USD * bridge.stolen", "UNIT")]
    [InlineData("thefts: 5 EUR * bridge.signers", "UNIT")]
    [InlineData("thefts: bridge.stollen", "UNKNOWN_MEASURE")]
    public void A_cost_that_is_not_an_amount_in_dollars_is_rejected(string entry, string code)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Text.Replace("thefts: bridge.expectedLoss", entry, StringComparison.Ordinal),
            BuiltInComponents.Catalog, problems);

        Assert.Contains(problems.Sorted(), p => p.Code == code);
    }
}
