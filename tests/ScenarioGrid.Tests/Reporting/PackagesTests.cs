using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Cells beside the sweep in reports.</summary>
public class PackagesTests
{
    private static readonly RunOutcome Outcome = SampleOutcome.Packages();

    [Fact]
    public void Sensitivities_and_maps_are_those_of_the_sweep_alone()
    {
        var alone = new ReportData(SampleOutcome.TwoAxes());
        var beside = new ReportData(Outcome);
        Assert.All(beside.Frontier.Effects, e => Assert.True(e!.IsExact));
        Assert.Equal(ChartJson.Of(alone.Frontier.Effects), ChartJson.Of(beside.Frontier.Effects));
        static string Squares(ReportData data) =>
            ChartJson.Of(HeatMapChart.Of(data)!.Patches["0|0"]).Split("{\"data\":[[")[0];
        Assert.Equal(Squares(alone), Squares(beside));
    }

    [Fact]
    public void A_package_that_is_recommended_is_named_first()
    {
        var sentence = ExecutiveSummary.Of(new ReportData(Chosen(54)))[0];
        Assert.Equal("Take preset between: set the window of vaults to 20 minutes and the liquidation threshold to "
            + "78 %.", sentence);
        Assert.StartsWith("Take preset known: set ", ExecutiveSummary.Of(new ReportData(Chosen(9)))[0],
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_map_around_a_package_is_that_around_the_nearest_cell_of_the_grid()
    {
        var chart = HeatMapChart.Of(new ReportData(Chosen(54)))!;
        Assert.EndsWith("as in the cell of the grid that is nearest to the choice.", chart.About,
            StringComparison.Ordinal);
        Assert.Contains("preset known", ChartJson.Of(chart.Patches), StringComparison.Ordinal);
    }

    [Fact]
    public void What_else_could_be_set_begins_with_today_and_packages()
    {
        var data = new ReportData(Outcome);
        Assert.Equal([55, 9, 54], data.Named.Select(c => c.Index));
        Assert.Contains("; today, with ", ExecutiveSummary.Of(data)[1], StringComparison.Ordinal);
        Assert.Contains("; with preset known (the ", ExecutiveSummary.Of(data)[1], StringComparison.Ordinal);
        Assert.Contains(data.Others, o =>
            o.Cell.Title == "cell 54, preset between");
    }

    [Fact]
    public void A_step_leads_to_no_cell_beside_the_sweep() => Assert.All(
        Outcome.Frontier.Recommendation!.Steps, r => Assert.True(r.Neighbour is not { IsSwept: false }));

    [Theory]
    [InlineData("html")]
    [InlineData("md")]
    [InlineData("csv")]
    [InlineData("json")]
    public void Every_report_names_them(string format)
    {
        var text = Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find(format), Outcome));
        Assert.All(["preset known", "preset between", "current"], name =>
            Assert.Contains(name, text, StringComparison.Ordinal));
    }

    [Fact]
    public void Each_has_a_bar_of_its_own_below_the_levels()
    {
        var data = new ReportData(Outcome);
        var chart = ChartJson.Of(VerdictChart.Of(data, ChartData.Of(data))!.Patches["0"]);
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
