using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Tests.Analysis.Refinement;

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
        var blockSeconds = ScenarioPlan.DefaultBlockPaths * plain.Ticks;

        Assert.True(GetLeastSeconds(stressed) >= GetLeastSeconds(plain) + blockSeconds);
        Assert.True(GetLeastSeconds(plain) >= GetLeastSeconds(plain with { Limits = [] }) + blockSeconds);
    }

    private static RunForecast Predict(Campaign campaign) => new(campaign, pilot: [], rate: 1);
}
