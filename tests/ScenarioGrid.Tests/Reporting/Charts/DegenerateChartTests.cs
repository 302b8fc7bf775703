using System.Text.Json;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Charts;

public class DegenerateChartTests
{
    [Fact]
    public void A_heat_map_of_constant_values_is_omitted()
    {
        Assert.NotNull(HeatMapChart.Create(ChangeEstimates(e => e)));
        Assert.Null(HeatMapChart.Create(ChangeEstimates(e => Estimate.Exact(0, e.Paths))));
    }

    [Fact]
    public void An_outlier_switches_the_heat_map_to_a_logarithmic_scale()
    {
        var usual = SerialiseHeatMap(ChangeEstimates(e => e));
        var extreme = SerialiseHeatMap(ChangeEstimates(e => e with { Value = e.Value * 1e4 }, onlyCell: 7));
        Assert.DoesNotContain("log colours", usual, StringComparison.Ordinal);
        Assert.Contains("log colours", extreme, StringComparison.Ordinal);

        static string SerialiseHeatMap(ReportData data) =>
            JsonSerializer.Serialize(HeatMapChart.Create(data)!.Patches["0|0"]);
    }

    [Fact]
    public void A_constant_series_is_listed_in_a_note_instead_of_drawn()
    {
        var outcome = SampleOutcome.TwoAxes();
        var constant = outcome.Series.Select(s => s.Measure != "vaults.badDebt" ? s
            : s with { Quantiles = [.. s.Quantiles.Select(q => new double[q.Length])] });
        var charts = FanChart.Create(new ReportData(outcome with { Series = [.. constant] })).ToList();
        Assert.All(charts, c => Assert.Equal(["equity"], c.Pickers[0].Choices));
        Assert.All(charts, c => Assert.Contains("unchanged: bad debt 0 USD", c.Notes));
    }

    private static ReportData ChangeEstimates(Func<Estimate, Estimate> change, long? onlyCell = null)
    {
        var outcome = SampleOutcome.TwoAxes();
        return new ReportData(outcome with
        {
            Results = [.. outcome.Results.Select(r => onlyCell is { } cell && cell != r.Cell ? r
                : r with { Estimates = [.. r.Estimates.Select(change)] })],
        });
    }
}
