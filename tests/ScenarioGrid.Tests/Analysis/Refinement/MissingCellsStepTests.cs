using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Refinement;

public sealed class MissingCellsStepTests
{
    private const string Current = "current: {vaults.liquidationThreshold: 83 %, vaults.liquidationBonus: 5 %}\n";
    private const string Safe =
        "presets: {safe: {vaults.liquidationThreshold: 70 %, vaults.liquidationBonus: 30 %}}\n" + Current;

    private const string Limit = "limits: [vaults.capitalEfficiency.p50 < 79 %]\n";

    [Theory]
    [InlineData("")]
    [InlineData("uncertainties: {pool.liquidity: [40M USD], eth.volatility: [200 %/yr]}")]
    public void A_needless_change_is_dropped_and_the_added_cell_equals_one_of_the_sweep(string uncertainties)
    {
        var state = new StepRig(Create(Safe + Limit + uncertainties)).Apply(new MissingCellsStep());

        var choice = state.Frontier.Recommendation!.Cell;
        Assert.Equal([0.7, 0.05], choice.Settings);
        var added = state.Results.Single(result => result.Cell == choice.Index);
        var swept = CellRunner.Run(new ScenarioPlan(state.Campaign), [choice.Index])[0];
        Assert.Equal(state.Campaign.StressCases.All.Count, added.StressCases.Count);
        Assert.Equal((swept with { Residuals = [.. swept.Residuals.Take(2)] }).ToBytes(), added.ToBytes());
    }

    [Fact]
    public void A_reversion_that_violates_a_constraint_is_reported_and_is_no_error_of_the_run()
    {
        // A bonus of 30 % is needed, and is invalid at the current threshold of 83 %.
        var rig = new StepRig(Create(Safe + "measures: {bonus: 1 USD * vaults.liquidationBonus}\n"
            + "limits: [bonus.mean > 0.2 USD]"));

        var state = rig.Apply(new MissingCellsStep());

        var rejected = Assert.Single(state.Evidence.RejectedCells);
        Assert.Equal([0.83, 0.3], rejected.Settings);
        Assert.StartsWith("rule", rejected.Error, StringComparison.Ordinal);
        var assessment = Assess(state);
        Assert.Equal(RunStatus.Fail, assessment.Status);
        Assert.Single(assessment.Findings, finding => finding.Code == FindingCode.ConfigurationNotEvaluated);
    }

    [Fact]
    public void A_step_between_two_levels_is_evaluated_and_has_its_own_cost()
    {
        var campaign = Create("sweep: {vaults.liquidationThreshold: [70 %, 83 %]}\n"
            + "current: {vaults.liquidationThreshold: 83 %}\nchange: {vaults.liquidationThreshold: {step: 3 points}}\n"
            + "limits: [vaults.capitalEfficiency.p50 < 70 %]");

        var state = new StepRig(campaign).Apply(new MissingCellsStep(), new ChangeCostStep());

        var step = state.Frontier.Recommendation!.NextStep!;
        Assert.Equal((0.8, Verdict.Fail), (step.Settings.Single(), step.Verdict));
        var costs = state.Evidence.ChangeCosts.ToDictionary(cost => cost.Cell, cost => cost.Liquidatable);
        Assert.InRange(costs[step.Index], 1, costs[0] - 1);
    }

    private static RunAssessment Assess(DecisionState state) =>
        AssumedChecks.Assess(state);

    private static Campaign Create(string rest) => TestCampaigns.Parse($$"""
        version: 1
        campaign: missing-cells
        paths: 8
        scenario:
          horizon: 10m
          tick: 5m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            pool: {kind: constant-product-venue, market: eth, liquidity: 900M USD}
            feed: {kind: push-feed, market: eth}
            vaults: {kind: cdp-lending, oracle: feed, router: pool, cohorts: 32, policy: top-up}
        objectives: {loss: minimise vaults.badDebt.mean}
        {{rest}}
        """);
}
