using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Html.Sections;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reporting.Charts;

/// <summary>Tests the pictures on a bridge whose outflow limit can be too tight and too loose.</summary>
public class SummaryChartTests
{
    private static readonly RunOutcome Bridge =
        CampaignRuns.RunAllCells(TestCampaigns.Parse(TestCampaigns.ReadCase("summary/window")));

    [Fact]
    public void The_trade_off_shows_the_loss_against_the_wait_with_both_limits_and_the_failures()
    {
        var chart = Assert.Single(new TradeOffCharts(Arrange(Bridge)).Create());

        var plot = Assert.IsType<CartesianPlot>(Assert.Single(chart.Plots));
        Assert.Equal(new AxisLimit(13e6, IsUpper: true), plot.Y.Limit);
        Assert.Equal(new AxisLimit(12 * 3600, IsUpper: true), plot.X.Limit);
        Assert.Equal([true, false, false, true, true], plot.Series[0].Points.Select(p => p.Colour == ChartColour.Bad));
    }

    [Fact]
    public void A_sweep_without_limits_or_objectives_is_compared_by_one_mean_for_each_goal()
    {
        var text = TestCampaigns.ReadCase("summary/window").Split(["objectives:", "limits:"], StringSplitOptions.None);

        var sweep = Arrange(CampaignRuns.RunAllCells(TestCampaigns.Parse(text[0])));

        Assert.Equal(RunStatus.NoLimits, sweep.Summary.Status);
        Assert.NotEmpty(sweep.Metrics);
        Assert.Distinct(sweep.Metrics.Select(plotted => plotted.Metric.Goal));
        Assert.All(sweep.Metrics, m => Assert.True(sweep.All.DistinctBy(c => m.Read(c).Value).Count() > 1));
    }

    [Fact]
    public void An_exact_limit_is_marked_between_the_values_that_enclose_it()
    {
        var plot = Assert.IsType<CartesianPlot>(new ParameterChart(Arrange(Bridge), axis: 0).Create().Plots[0]);

        var ticks = plot.X.Ticks!.ToDictionary(tick => tick.Label, tick => tick.Value);
        Assert.InRange(plot.Marks.Single(mark => mark.IsAlert).Value, ticks["$40M"], ticks["$200M"]);
    }

    [Fact]
    public void Uneven_values_are_drawn_to_scale()
    {
        var plot = Assert.IsType<CartesianPlot>(new ParameterChart(Arrange(Bridge), axis: 0).Create().Plots[0]);

        var ticks = plot.X.Ticks!.ToDictionary(tick => tick.Label, tick => tick.Value);
        Assert.Equal(16, (ticks["$200M"] - ticks["$40M"]) / (ticks["$40M"] - ticks["$30M"]), precision: 6);
    }

    [Fact]
    public void A_share_is_marked_if_it_is_off_the_scale()
    {
        var chart = new ParameterChart(Arrange(SampleOutcome.FailingWithoutErrors()), axis: 0).Create();

        var plot = Assert.IsType<CartesianPlot>(chart.Plots[0]);
        Assert.Contains("off the scale", chart.Caption, StringComparison.Ordinal);
        Assert.All(plot.Series.SelectMany(s => s.Points), p => Assert.Equal(p.Y > plot.Y.Max, p.IsClipped == true));
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(0.999, false)]
    public void The_figure_of_a_check_is_plotted_only_if_it_breaches_the_limit(double share, bool isPlotted)
    {
        var summary = Arrange(Bridge).Summary;
        var reported = summary.Reported!.Configuration;
        static Reading Attack(Metric limit, double used) =>
            limit.Read(Estimate.Exact(used * limit.Limit!.Value, paths: 64)) with { Source = ReadingSource.Tactic };
        var attacked = reported with { Limits = [.. summary.Limits.Select(limit => Attack(limit, share))] };
        var all = summary.Configurations.Select(c => c.Cell == reported.Cell ? attacked : c);
        var sweep = new PlottedSweep(summary with { Configurations = [.. all] }, attacked);

        var chart = new ParameterChart(sweep, axis: 0).Create();
        var tradeOff = Assert.Single(new TradeOffCharts(sweep).Create());

        var points = Assert.IsType<CartesianPlot>(chart.Plots[0]).Series[0].Points;
        Assert.Equal(isPlotted, points.Any(point => point.Y == share));
        var plot = Assert.IsType<CartesianPlot>(tradeOff.Plots[0]);
        Assert.Equal(isPlotted, plot.Series[0].Points.Any(point => point.Y == share * plot.Y.Limit!.Value));
        Assert.Equal(isPlotted ? SeriesStyle.Points : SeriesStyle.ConnectedPoints, plot.Series[0].Style);
        Assert.Equal(isPlotted, chart.Caption.Contains("tactic", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_square_is_green_only_if_the_gate_passes_it(bool isFinished)
    {
        var grid = GridView.FromConfigurations(Arrange(SampleOutcome.TwoAxes().Reassess(isFinished)))!;

        var squares = grid.Rows.SelectMany(row => row.Squares);
        Assert.Equal(isFinished, squares.Any(square => square.Value.Verdict == Verdict.Pass));
    }

    [Fact]
    public void The_spread_shows_a_loss_that_the_change_creates_and_links_only_wired_instances()
    {
        var sweep = Arrange(Bridge);
        var today = sweep.Summary.Today!.Cell;
        static LossByInstance Lose(long cell, string name, double mean) =>
            new(cell, name, null, name, "loss", mean, mean);
        LossByInstance[] losses =
            [Lose(today, "owner", 9), Lose(today, "bridge", 5), Lose(sweep.Reported.Cell, "other", 3)];

        var changed = new PlottedSweep(sweep.Summary with { Losses = losses }, sweep.Reported);
        var plot = Assert.IsType<SpreadPlot>(SpreadChart.Create(changed, Bridge.Campaign.Instances)!.Plots[0]);

        Assert.Equal("owner", plot.Source!.Name);
        Assert.Equal(
            [(5, 0, true), (0, 3, false)], plot.Losses.Select(l => (l.Before!.Value, l.After, l.DependsOnSource)));
    }

    private static PlottedSweep Arrange(RunOutcome outcome)
    {
        var summary = new ReportData(outcome).Summarise();
        return new PlottedSweep(summary, summary.Reported!.Configuration);
    }
}
