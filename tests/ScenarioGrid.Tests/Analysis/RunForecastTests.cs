using ScenarioGrid.Analysis.Forecasting;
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
}
