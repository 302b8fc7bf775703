using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Tests.Analysis.Refinement;

namespace ScenarioGrid.Tests.Analysis.Convergence;

/// <summary>Tests the check that every run makes. The drawdown of a price grows as the tick shrinks.</summary>
public class TimeStepCheckTests
{
    [Theory]
    [InlineData("eth.drawdown.mean < 3.5 %", RunStatus.Open)]
    [InlineData("eth.drawdown.mean > 3.5 %", RunStatus.Open)]
    [InlineData("eth.drawdown.mean < 50 %", RunStatus.Pass)]
    [InlineData("eth.drawdown.mean < 3.5 %, eth.price.mean < 1 USD", RunStatus.Fail)]
    public async Task A_changed_verdict_makes_a_run_undecided_unless_it_fails_on_both_grids(
        string limits, RunStatus status)
    {
        var assessment = await AssessAsync($"limits: [{limits}]");

        Assert.Equal(status, assessment.Status);
        var mean = Assert.Single(assessment.TimeStep!.Cases.SelectMany(result => result.Means), m => m.IsMaterial);
        Assert.Equal("eth.drawdown", mean.Measure);
        Assert.True(mean.Fine > mean.Coarse);
    }

    [Theory]
    [InlineData("100 %/yr", RunStatus.Open)]
    [InlineData("20 %/yr", RunStatus.Pass)]
    public async Task The_tightest_circumstance_is_checked(string volatility, RunStatus status)
    {
        var assessment = await AssessAsync($$"""
            sweep: {eth.volatility: [10 %/yr, {{volatility}}]}
            limits: [eth.drawdown.mean < 3.5 %]
            """);

        Assert.Equal(status, assessment.Status);
        Assert.Equal([1], assessment.TimeStep!.Cases.Select(result => result.Cell));
    }

    [Fact]
    public async Task The_current_and_the_recommended_cell_are_checked()
    {
        var assessment = await AssessAsync("""
            sweep: {pool.fee: [5 bps, 30 bps, 100 bps]}
            current: {pool.fee: 5 bps}
            objectives: {fees: maximise pool.fees.mean}
            """);

        Assert.Equal([0, 2], assessment.TimeStep!.Cases.Select(result => result.Cell));
    }

    [Fact]
    public async Task A_cell_is_also_checked_in_its_deciding_stress_case()
    {
        var assessment = await AssessAsync("""
            sweep: {pool.fee: [5 bps, 30 bps, 100 bps]}
            current: {pool.fee: 5 bps}
            uncertainties: {eth.volatility: [200 %/yr, 50 %/yr]}
            objectives: {fees: maximise pool.fees.mean}
            limits: [eth.drawdown.mean < 9 %]
            """);

        Assert.Equal([0, 0], assessment.TimeStep!.Cases.Select(result => result.Cell));
        Assert.Equal((RunStatus.Open, RunStatus.Open), (assessment.Status, assessment.Current));
        Assert.All(assessment.Findings.Where(finding => finding.Code == FindingCode.TimeStepChangesVerdict),
            finding => Assert.Contains("200", finding.Parent, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(", stressTick: 1h", true)]
    public async Task The_advice_shortens_a_stress_tick_that_would_exceed_the_new_tick(string setting, bool isNamed)
    {
        var campaign = Read("limits: [eth.drawdown.mean < 50 %]", $"horizon: 1h, tick: 1h{setting}");

        var assessment = (await CampaignRunner.RunAsync(campaign)).Assessment;

        var warning = Assert.Single(TimeStepText.GetWarnings(campaign, assessment)).ToString();
        Assert.Equal(isNamed, warning.Contains("scenario.stressTick: 12s", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_grid_of_one_block_is_not_simulated_again()
    {
        var assessment = await AssessAsync("limits: [eth.drawdown.mean < 50 %]", "horizon: 2m, tick: 12s");

        Assert.Equal(RunStatus.Pass, assessment.Status);
        Assert.Empty(assessment.TimeStep!.Cases);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("horizon: 1h, tick: 10m", 64, 12)]
    [InlineData("horizon: 2d, tick: 10m", 64, 150)]
    [InlineData("horizon: 20d, tick: 10m", 16, 150)]
    public async Task The_budget_determines_the_step_and_the_paths(string grid, int paths, double tick)
    {
        var check = (await AssessAsync("limits: [eth.price.mean > 1 USD]", grid)).TimeStep!;

        Assert.Equal((paths, tick), (check.Paths, check.Tick));
    }

    [Fact]
    public void A_case_that_could_not_be_checked_prevents_a_pass()
    {
        var rig = new StepRig(Read("limits: [eth.price.mean > 1 USD]", "horizon: 1h, tick: 10m")) { Error = "NaN" };
        var passed = AssumedChecks.Assess(rig.Swept);

        var assessment = AssumedChecks.Assess(rig.Swept.With(DecisionProcess.CheckTimeStep(rig.Swept, rig)));

        Assert.Equal((RunStatus.Pass, RunStatus.Open), (passed.Status, assessment.Status));
        Assert.Equal(FindingCode.TimeStepNotChecked, assessment.Findings[0].Code);
    }

    /// <summary>The price is about 2,000 USD. On the finer grid, every nth path gets 1M USD instead.</summary>
    [Theory]
    [InlineData(32, RunStatus.Open)] // The mean is 33k USD, which the first 64 paths cannot prove.
    [InlineData(256, RunStatus.Open)] // The mean is 5.9k USD, which even 512 paths cannot prove.
    [InlineData(512, RunStatus.Pass)] // The mean is 3.9k USD, although the first 64 paths suggest 18k USD.
    public void A_rare_breach_on_the_finer_grid_gets_more_paths_and_prevents_a_pass_if_it_remains(
        int everyNth, RunStatus status)
    {
        var rig = new StepRig(Read("limits: [eth.price.mean < 5k USD]", "horizon: 1h, tick: 10m"));

        var evidence = DecisionProcess.CheckTimeStep(rig.Swept, new RareEvents(rig, everyNth));

        var assessment = AssumedChecks.Assess(rig.Swept.With(evidence));
        Assert.Equal(status, assessment.Status);
        Assert.Equal(status == RunStatus.Open, TimeStepText.FindReason(assessment) is not null);
        Assert.Equal(512, rig.Requests.Max(request => request.Block!.FirstPath + request.Paths));
    }

    private static async Task<RunAssessment> AssessAsync(string criteria, string grid = "horizon: 1d, tick: 1d") =>
        (await CampaignRunner.RunAsync(Read(criteria, grid))).Assessment;

    private static Campaign Read(string criteria, string grid) => CampaignLoader.Parse($$"""
        version: 1
        campaign: check
        seed: 1
        paths: 256
        scenario: { {{grid}}, instances: {
          eth: {kind: gbm-market, volatility: 100 %/yr}, pool: {kind: constant-product-venue, market: eth} } }
        {{criteria}}
        """, BuiltInComponents.Catalog);

    private sealed class RareEvents(StepRig rig, int everyNth) : ICaseRunner
    {
        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            var results = rig.Run(requests);
            foreach (var (request, result) in requests.Zip(results))
            {
                if (request.Block!.Grid!.Count > rig.Swept.Campaign.Ticks && request.Block.FirstPath % everyNth == 0)
                {
                    result.PathValues[0][0] = 1e6;
                }
            }

            return results;
        }
    }
}
