using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Web.Pages.Monitors;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Tests the periods and order of limits that the pages of monitors compute.</summary>
public sealed class MonitorChartTests
{
    private static readonly DateTimeOffset Start = new(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly LimitReading Reading = FakeMonitors.CreateReading("loss", 1, 2);

    [Theory]
    [InlineData(MonitorState.Stale)]
    [InlineData(MonitorState.Error)]
    [InlineData(MonitorState.Paused)]
    [InlineData(MonitorState.Pending)]
    public void No_estimate_is_drawn_while_there_is_no_valid_result(MonitorState state)
    {
        MonitorEntry[] entries = [Evaluate(0, MonitorState.Pass), Evaluate(1, state), Evaluate(3, MonitorState.Pass)];

        var timeline = new StatusTimeline(CreateStatus(MonitorState.Pass), entries, Start.AddHours(4));
        var chart = MonitorCharts.CreateLimit(new LimitView(Reading, isCurrent: true), timeline);

        Assert.Equal([(1, 3)], timeline.Gaps.Select(GetHours));
        var plot = Assert.IsType<CartesianPlot>(Assert.Single(chart.Plots));
        var drawn = plot.Series[0].Points.Where(point => !double.IsNaN(point.Y));
        Assert.Equal([0, 1, 3, 4], drawn.Select(point => DateTimeOffset.FromUnixTimeMilliseconds((long)point.X).Hour));
        Assert.Equal(
            [ChartColour.Good, ChartColour.Faint, ChartColour.Good], plot.Series[1].Points.Select(p => p.Colour));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_stale_period_starts_when_the_data_expired(bool isRecorded)
    {
        var pass = Evaluate(0, MonitorState.Pass);
        var stale = Evaluate(100, MonitorState.Stale) with { Inputs = pass.Inputs };
        var status = CreateStatus(MonitorState.Stale) with { Since = stale.Time, DataTime = Start };

        var timeline = new StatusTimeline(status, isRecorded ? [pass, stale] : [pass], Start.AddHours(101));

        Assert.Equal([(2, 101)], timeline.Gaps.Select(GetHours));
    }

    [Fact]
    public void A_changed_amount_keeps_the_earlier_estimates_and_their_verdicts()
    {
        var strict = FakeMonitors.CreateReading("loss", 1, 0.5);
        MonitorEntry[] entries =
            [Evaluate(0, MonitorState.Fail) with { Limits = [strict] }, Evaluate(1, MonitorState.Pass)];
        var timeline = new StatusTimeline(CreateStatus(MonitorState.Pass), entries, Start.AddHours(2));

        var chart = MonitorCharts.CreateLimit(new LimitView(Reading, isCurrent: true), timeline);

        var plot = Assert.IsType<CartesianPlot>(Assert.Single(chart.Plots));
        Assert.Equal([ChartColour.Bad, ChartColour.Good], plot.Series[1].Points.Select(point => point.Colour));
        Assert.Equal([0.5, 2], plot.Series[2].Points.Select(point => point.Y).Distinct());
        Assert.Null(plot.Y.Limit);
    }

    [Theory]
    [InlineData("theft", null, "theft")]
    [InlineData("theft", "slow", "theft, slow")]
    [InlineData(null, null, "base case")]
    public void A_limit_names_its_case(string? namedCase, string? stressCase, string expected) =>
        Assert.Equal(expected, (Reading with { NamedCase = namedCase, Case = stressCase }).DescribeCase());

    [Fact]
    public void An_older_page_ends_with_its_last_entry()
    {
        MonitorEntry[] entries = [Evaluate(0, MonitorState.Pass), Evaluate(1, MonitorState.Pass)];

        var timeline = new StatusTimeline(CreateStatus(MonitorState.Fail), entries, now: null);

        Assert.Equal([(0, 1)], timeline.States.Select(GetHours));
    }

    [Fact]
    public void Limits_are_ordered_by_verdict_and_then_by_margin()
    {
        LimitReading[] expected =
        [
            FakeMonitors.CreateReading("fails", 5, 10, ">"), FakeMonitors.CreateReading("undecided", 10, 10),
            FakeMonitors.CreateReading("close", 13, 10, ">"), FakeMonitors.CreateReading("far", 1, 10),
        ];
        var evaluation = Evaluate(0, MonitorState.Fail) with { Limits = [.. Enumerable.Reverse(expected)] };

        var limits = LimitView.ListTightestFirst(CreateStatus(MonitorState.Fail) with { LastEvaluation = evaluation });

        Assert.Equal(expected, limits.Select(limit => limit.Reading));
    }

    private static (double Start, double End) GetHours(StatusPeriod period) =>
        ((period.Start - Start).TotalHours, (period.End - Start).TotalHours);

    private static MonitorStatus CreateStatus(MonitorState state) =>
        new("monitor", "local", state, "", Start) { MaxDataAge = TimeSpan.FromHours(2) };

    private static MonitorEntry Evaluate(int hour, MonitorState state) =>
        new(hour + 1, Start.AddHours(hour), MonitorEntryKind.Evaluation, state, MonitorState.Pending, "")
        {
            Limits = [Reading], Inputs = [new MonitorInput("aave", 1, null, Start.AddHours(hour), IsFixed: false)],
        };
}
