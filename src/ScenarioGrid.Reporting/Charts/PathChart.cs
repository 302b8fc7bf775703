using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The charts of one path: prices, limited values and losses, with marks for its events.</summary>
public static class PathChart
{
    private const int MaxNamedLosses = 5;
    private const int MaxPrices = 3;
    private const int MaxAssessed = 3;

    /// <summary>The number of periods of the horizon whose events share a mark.</summary>
    private const int Periods = 20;

    public static IEnumerable<Chart> Create(PathSeries path)
    {
        var time = ChartAxis.FromHorizon(path.Horizon);
        AxisMark[] marks = [.. ListEvents(path)];
        foreach (var price in path.MovedPrices.Take(MaxPrices))
        {
            var name = path.System[price.Instance].Name;
            var axis = ChartAxis.Create("Price", price.Port.Unit, price.Values) with { Scale = ChartScale.Fitted };
            yield return new Chart(
                $"price-{name}", $"Price of {name}", "The numbers refer to the timeline.",
                [new CartesianPlot(time, axis, [CreateLine(path, "Price", price.Values, 0)]) { Marks = marks }]);
        }

        foreach (var (instance, port, values) in path.Assessed.Take(MaxAssessed))
        {
            var name = path.System[instance].Name;
            var label = Prose.Capitalise(port.DisplayName);
            var axis = ChartAxis.Create("", port.Unit, values);
            yield return new Chart(
                $"measure-{name}-{port.Name}", $"{label}, {name}", "The numbers refer to the timeline.",
                [new CartesianPlot(time, axis, [CreateLine(path, label, values, 0)]) { Marks = marks }]);
        }

        var losses = new CartesianPlot(time, ChartAxis.Create("Loss", Usd.Info, []), ListLosses(path));
        yield return new Chart(
            "losses", "Cumulative losses", "Without changes in the value of holdings or liquidation penalties.",
            [losses with { Marks = marks, HasLegend = true }]);
    }

    private static IEnumerable<AxisMark> ListEvents(PathSeries path)
    {
        var times = path.Timeline.Select(entry => entry.Seconds).OfType<double>();
        foreach (var period in times.Index().GroupBy(time => (int)(Periods * time.Item / path.Horizon)))
        {
            var first = period.First().Index + 1;
            var last = period.Last().Index + 1;
            yield return new AxisMark(period.First().Item, first == last ? $"{first}" : $"{first}\u2013{last}");
        }
    }

    private static List<ChartSeries> ListLosses(PathSeries path)
    {
        var named = path.Losses.Count > MaxNamedLosses + 1 ? MaxNamedLosses : path.Losses.Count;
        var lines = path.Losses.Take(named).Select((loss, i) =>
            CreateLine(path, $"{loss.Port.DisplayName}, {path.System[loss.Instance].Name}", loss.Values, i)).ToList();
        if (named < path.Losses.Count || named == 0)
        {
            // Losses can overlap, so the others are not added.
            var others = path.Losses.Skip(named).ToList();
            var largest = path.Seconds.Select((_, t) => others.Select(loss => loss.Values[t]).DefaultIfEmpty().Max());
            var name = named == 0 ? "no counted losses" : $"largest of {others.Count} others";
            lines.Add(CreateLine(path, name, largest, named));
        }

        return lines;
    }

    private static ChartSeries CreateLine(PathSeries path, string name, IEnumerable<double> values, int index) => new(
        name, SeriesStyle.Line, ChartSeries.GetColour(index),
        [.. path.Seconds.Zip(values, (time, value) => new ChartPoint(time, value))]);
}
