using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Backtesting;

/// <summary>The chart of a backtest: the forecast range of each event, and what was liquidated.</summary>
internal static class BacktestChart
{
    private const string Range = "5-95 % range";
    private const string Mean = "predicted";
    private const string Actual = "actual";
    private const string Passive = "passive borrowers";

    public static Chart Create(BacktestResult result) => new()
    {
        Id = "backtest",
        Title = "Forecast and outcome",
        About = "The debt that was liquidated in each event, with the mean and the 5-95 % range of the forecast, and "
            + "the amount if no borrower had acted.",
        Option = new
        {
            animation = false,
            textStyle = ChartOptions.TextStyle,
            tooltip = ChartOptions.CreateTooltip("category", "axis"),
            legend = ChartOptions.Legend(Range, Mean, Actual, Passive),
            grid = ChartOptions.Grid(top: 40),
            xAxis = CreateEventAxis(result),
            yAxis = ChartOptions.ValueAxis(null, scale: false),
            series = new[]
            {
                new
                {
                    type = "custom", name = Range, renderItem = ChartOptions.Render("whisker"),
                    encode = new { x = 0, y = new[] { 1, 2 } }, itemStyle = new { color = ChartOptions.Color("ink") },
                },
                CreatePoints(Mean, "circle", "accent"),
                CreatePoints(Actual, "diamond", "choice"),
                CreatePoints(Passive, "triangle", "faint"),
            },
        },
        Pickers = [new Picker("Scale", ["amount", "share of debt"])],
        Patches = new Dictionary<string, object>
        {
            ["0"] = CreatePatch(result, Usd.Info, _ => 1),
            ["1"] = CreatePatch(result, Fraction.Info, score => score.Debt),
        },
        Table = "columns",
        Head = ["event", "5 %", "95 %", Mean, Actual, Passive],
        Height = 420,
        WidthMin = 560,
    };

    private static Dictionary<string, object?> CreateEventAxis(BacktestResult result)
    {
        var axis = ChartOptions.CategoryAxis(null, [.. result.Events.Select(score => score.Event.Name)]);
        axis["axisLabel"] =
            new { color = ChartOptions.Color("muted"), rotate = 45, width = 120, overflow = "truncate" };
        return axis;
    }

    private static object CreatePoints(string name, string symbol, string colour) => new
    {
        type = "scatter", name, symbol, symbolSize = 12, z = 3,
        itemStyle = new { color = ChartOptions.Color(colour), opacity = 1 },
    };

    private static object CreatePatch(BacktestResult result, UnitInfo quantity, Func<EventScore, double> divisor)
    {
        var unit = DisplayUnit.Choose(
            quantity, result.Events.Select(score => Math.Max(score.Passive.Mean, score.Actual) / divisor(score)));
        object CreateData(Func<EventScore, double[]> select) => new
        {
            data = result.Events.Select((score, index) =>
                select(score).Select(amount => unit.Convert(amount / divisor(score))).Prepend(index).ToArray()),
        };

        return new
        {
            yAxis = new { name = unit.Label("liquidated debt") },
            series = new[]
            {
                CreateData(score => [score.Forecast.Low, score.Forecast.High]),
                CreateData(score => [score.Forecast.Mean]),
                CreateData(score => [score.Actual]),
                CreateData(score => [score.Passive.Mean]),
            },
        };
    }
}
