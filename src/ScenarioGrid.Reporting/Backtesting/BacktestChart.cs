using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;

namespace ScenarioGrid.Reporting.Backtesting;

/// <summary>The chart of a backtest: the forecast range of each event, and what was liquidated.</summary>
internal static class BacktestChart
{
    public static Chart Create(BacktestResult result) => new(
        "backtest", "Forecast and outcome",
        "The debt that was liquidated in each event, with the mean and the 5-95 % range of the forecast, and "
            + "the amount if no borrower had acted.",
        [
            CreatePlot(result, "Amount", Usd.Info, _ => 1),
            CreatePlot(result, "Share of debt", Fraction.Info, score => score.Debt),
        ]);

    private static CartesianPlot CreatePlot(
        BacktestResult result, string name, UnitInfo unit, Func<EventScore, double> getDivisor)
    {
        var predicted = result.Events.Select((score, i) => new ChartPoint(i, score.Forecast.Mean / getDivisor(score))
        {
            Low = score.Forecast.Low / getDivisor(score),
            High = score.Forecast.High / getDivisor(score),
        });
        var actual = result.Events.Select((score, i) => new ChartPoint(i, score.Actual / getDivisor(score)));
        var passive = result.Events.Select(
            (score, i) => new ChartPoint(i, score.Passive.Mean / getDivisor(score)) { IsHollow = true });
        ChartSeries[] series =
        [
            new("Predicted", SeriesStyle.Points, ChartColour.Accent, [.. predicted]),
            new("Actual", SeriesStyle.Points, ChartColour.Choice, [.. actual]),
            new("Passive borrowers", SeriesStyle.Points, ChartColour.Faint, [.. passive]),
        ];
        var x = new ChartAxis("Event") { Categories = [.. result.Events.Select(score => score.Event.Name)] };
        var y = ChartAxis.Create("Liquidated debt", unit, actual.Select(point => point.Y));
        return new CartesianPlot(x, y, series) { Name = name, HasLegend = true };
    }
}
