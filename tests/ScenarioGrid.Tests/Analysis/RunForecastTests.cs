using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Analysis.Refinement;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis;

public sealed class RunForecastTests
{
    [Theory]
    [InlineData("uncertainties: {}")]
    [InlineData(RacingTests.Uncertain)]
    [InlineData(RacingTests.Uncertain + "\nexhaustive: true")]
    public void The_first_paths_of_all_cells_predict_the_paths_of_the_sweep(string rest)
    {
        var campaign = RacingTests.Create(rest);
        var pilot = CellRunner.Run(new ScenarioPlan(campaign with { Paths = Racing.FirstPaths }));
        var results = CellRunner.Run(new ScenarioPlan(campaign));

        var (swept, exhaustive) = RunForecast.CountPaths(campaign, pilot);

        Assert.Equal(results.Sum(r => r.Paths + r.StressCases.Sum(Estimate.CountPaths)), swept, tolerance: 1e-6);
        Assert.Equal(Racing.CountExhaustivePaths(campaign, results), exhaustive, tolerance: 1e-6);
    }

    [Fact]
    public void Workers_shorten_a_run_until_the_useful_number_and_never_more_than_in_proportion()
    {
        var forecast = Predict(RacingTests.Create(RacingTests.Uncertain));
        var useful = forecast.CountUsefulWorkers();
        double GetSaving(int workers) => 1 - forecast.GetSeconds(RunForecast.MaxWorkers) / forecast.GetSeconds(workers);

        Assert.Equal(forecast.CpuSeconds, forecast.GetSeconds(1), tolerance: 1e-6);
        Assert.All(Enumerable.Range(2, 2 * useful), workers => Assert.InRange(
            forecast.GetSeconds(workers), forecast.CpuSeconds / workers - 1e-6, forecast.GetSeconds(workers - 1)));
        Assert.InRange(GetSaving(useful), 0, RunForecast.MinSaving);
        Assert.InRange(GetSaving(useful - 1), RunForecast.MinSaving, 1);
    }

    [Fact]
    public void More_paths_can_use_more_workers()
    {
        var small = RacingTests.Create(RacingTests.Uncertain);
        var large = small with { Paths = 64 * small.Paths };

        Assert.True(Predict(large).CountUsefulWorkers() > 4 * Predict(small).CountUsefulWorkers());
    }

    [Fact]
    public void Stress_cases_and_the_decision_take_time_on_any_number_of_workers()
    {
        var plain = RacingTests.Create("exhaustive: true");
        var stressed = RacingTests.Create(RacingTests.Uncertain + "\nexhaustive: true");
        static double GetLeastSeconds(Campaign campaign) => Predict(campaign).GetSeconds(RunForecast.MaxWorkers);
        var roundSeconds = TaskCosts.SmallCasePaths * plain.Ticks;

        Assert.True(GetLeastSeconds(stressed) >= GetLeastSeconds(plain) + roundSeconds);
        Assert.True(GetLeastSeconds(plain) >= GetLeastSeconds(plain with { Limits = [] }) + roundSeconds);
    }

    [Fact]
    public void Checks_overlap_on_a_cluster_and_follow_each_other_on_a_few_workers()
    {
        ForecastStage[] checks = [new(CpuSeconds: 40, SerialSeconds: 10), new(CpuSeconds: 120, SerialSeconds: 4)];

        Assert.Equal(160, ForecastStage.GetSeconds(checks, workers: 1));
        Assert.InRange(ForecastStage.GetSeconds(checks, workers: 7), 10 + 120 / 7.0, 14 + 160 / 7.0);
        Assert.InRange(ForecastStage.GetSeconds(checks, workers: 8), 160 / 8, 10 + 120 / 8);
        Assert.Equal(10, ForecastStage.GetSeconds(checks, workers: 10_000), tolerance: 0.01);
    }

    [Fact]
    public void No_checks_are_expected_once_the_pilot_run_has_seen_every_cell_fail()
    {
        var campaign = RacingTests.Create("uncertainties: {}");
        var hopeless = campaign with { Limits = [.. campaign.Limits.Select(limit => limit with { Limit = -1 })] };
        static RunForecast PredictWithPilot(Campaign campaign) => new(
            campaign, CellRunner.Run(new ScenarioPlan(campaign with { Paths = Racing.FirstPaths })),
            CountPathTicks(campaign, continuationFactor: 1), hasUnfinishedStress: false);

        var drawnPathTicks = campaign.Paths * campaign.Ticks;
        Assert.True(PredictWithPilot(hopeless).CheckSeconds + drawnPathTicks < PredictWithPilot(campaign).CheckSeconds);
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("docs/bridge.yaml", false)]
    [InlineData("examples/templates/options.yaml", true)]
    public void The_range_contains_the_work_of_a_run_with_all_its_checks(string file, bool isConditional)
    {
        var campaign = CampaignLoader.Load(Path.Combine(Corpus.Root, file), BuiltInComponents.Catalog);
        var plan = new ScenarioPlan(campaign);
        var sweep = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0, 1, 2]);
        var results = sweep.RunToEnd();
        var pathTicks = sweep.PathTicks;
        var runner = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 1 })
        {
            CountPathTicks = count => pathTicks += count, Store = SimulationStore.CreateInMemory(),
        };
        SweepDecision.Create(campaign, results).GatherEvidence(runner, forReport: true, CancellationToken.None);

        var continuation = Continuation.Create(campaign, new CaseRequest(plan.Cells.Settings(0), campaign.Paths));
        var costs = CountPathTicks(campaign, continuation.EstimateTicks(campaign.Grid) / (double)campaign.Ticks);
        var forecast = new RunForecast(campaign, pilot: [], costs, continuation.HasUnfinishedStress);

        Assert.Equal(plan.Cells.Count, results.Count);
        Assert.InRange(pathTicks, forecast.GetLeastSeconds(1), forecast.GetMostSeconds(1));

        // Only the range allows for the search for the conditions of a conditional result.
        Assert.True(isConditional || pathTicks / forecast.GetSeconds(1) is > 1 / 1.5 and < 1.5, $"{pathTicks}");
    }

    /// <summary>Returns the costs with which a forecast counts path-ticks instead of seconds.</summary>
    private static TaskCosts CountPathTicks(Campaign campaign, double continuationFactor) =>
        new(campaign.Ticks, TaskCosts.SmallCasePaths * campaign.Ticks, continuationFactor);

    private static RunForecast Predict(Campaign campaign) =>
        new(campaign, pilot: [], CountPathTicks(campaign, continuationFactor: 1), hasUnfinishedStress: false);
}
