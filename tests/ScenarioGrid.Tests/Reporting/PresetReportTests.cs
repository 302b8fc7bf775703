using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Tests how reports present the presets and the current configuration.</summary>
public class PresetReportTests
{
    private static readonly RunOutcome Outcome = SampleOutcome.WithPresets();

    [Fact]
    public void Presets_do_not_affect_sensitivities_or_heat_maps()
    {
        var alone = new ReportData(SampleOutcome.TwoAxes());
        var beside = new ReportData(Outcome);
        Assert.All(beside.Frontier.Effects, e => Assert.True(e!.IsExact));
        Assert.Equal(ChartJson.Serialise(alone.Frontier.Effects), ChartJson.Serialise(beside.Frontier.Effects));
        static string Squares(ReportData data) =>
            ChartJson.Serialise(HeatMapChart.Create(data)!.Patches["0|0"]).Split("{\"data\":[[")[0];
        Assert.Equal(Squares(alone), Squares(beside));
    }

    [Fact]
    public void A_recommended_preset_is_named_first()
    {
        var sentence = ExecutiveSummary.GetSentences(new ReportData(Chosen(54)))[0];
        Assert.Matches("^Use preset between: .* 20 minutes .* 78 %", sentence);
        Assert.StartsWith("Use preset known: set ", ExecutiveSummary.GetSentences(new ReportData(Chosen(9)))[0],
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_heat_map_for_a_preset_is_centred_on_the_nearest_grid_cell()
    {
        var chart = HeatMapChart.Create(new ReportData(Chosen(54)))!;
        Assert.Contains("nearest", chart.About, StringComparison.Ordinal);
        Assert.Contains("preset known", ChartJson.Serialise(chart.Patches), StringComparison.Ordinal);
    }

    [Fact]
    public void The_alternatives_start_with_the_current_configuration_and_the_presets()
    {
        var data = new ReportData(Outcome);
        Assert.Equal([55, 9, 54], data.NamedCells.Select(c => c.Index));
        Assert.Matches("In the current configuration, .*With preset known", ExecutiveSummary.GetSentences(data)[1]);
        Assert.Contains(data.NamedAlternatives, o =>
            o.Cell.Title == "cell 54, preset between");
    }

    [Fact]
    public void Parameter_steps_lead_only_to_swept_cells() => Assert.All(
        Outcome.Frontier.Recommendation!.Steps, r => Assert.True(r.Neighbour is not { IsSwept: false }));

    [Theory]
    [InlineData("html")]
    [InlineData("md")]
    [InlineData("csv")]
    [InlineData("json")]
    public void Every_format_names_the_presets_and_the_current_configuration(string format)
    {
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find(format), Outcome));
        Assert.All(["preset known", "preset between", "current"], name =>
            Assert.Contains(name, text, StringComparison.Ordinal));
    }

    [Fact]
    public void Each_named_cell_has_its_own_bar_after_the_levels()
    {
        var data = new ReportData(Outcome);
        var chart = ChartJson.Serialise(VerdictChart.Create(data, ChartData.Create(data))!.Patches["0"]);
        Assert.Contains("\"12h\",\"current\",\"preset known\",\"preset between\"]", chart, StringComparison.Ordinal);
    }

    private static RunOutcome Chosen(long cell) => Outcome with
    {
        Frontier = Outcome.Frontier with
        {
            Recommendation = Outcome.Frontier.Recommendation! with
            {
                Cell = Outcome.Frontier.Cells.First(c => c.Index == cell),
            },
        },
    };
}
