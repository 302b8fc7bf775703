using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A chart of one path, with its main price above its cumulative losses and marks for its events.</summary>
public static class PathChart
{
    /// <summary>Maximum number of losses that are drawn individually when the rest share a line.</summary>
    private const int MaxNamedLosses = 5;

    // The margins of both charts, in pixels.
    private const int LeftMargin = 62;
    private const int RightMargin = 20;

    // ECharts calls the area of a chart its grid.
    private const int PriceGrid = 0;
    private const int LossGrid = 1;

    private static readonly (string Color, string Line)[] LossStyles =
    [
        ("lit", "solid"), ("accent", "solid"), ("good", "dashed"), ("unsure", "dashed"), ("muted", "dotted"),
        ("faint", "dotted"),
    ];

    /// <summary>Creates the chart set that a page embeds.</summary>
    public static ChartSet Create(PathSeries path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return new ChartSet(new ChartData([], [], [], null), [], [Draw(path)]);
    }

    /// <summary>Returns the timeline entries that have a time, numbered as on the page.</summary>
    internal static IReadOnlyList<Onset> Events(PathSeries path) => [.. path.Timeline.Where(s => s.Seconds is not null)
        .Select((s, i) => new Onset(i + 1, s.Text, s.Seconds!.Value))];

    private static Chart Draw(PathSeries path)
    {
        var time = DisplayUnit.Choose(Second.Info, [path.Horizon]);
        var price = path.MainPrice;
        var losses = Losses(path);
        var lossUnit = DisplayUnit.Choose(Usd.Info, losses.SelectMany(l => l.Values));
        var priceUnit = DisplayUnit.Choose(price?.Port.Unit, price?.Values ?? []);
        var priceName = price is null ? "no market" : priceUnit.Label($"price of {path.System[price.Instance].Name}");
        object[] series =
        [
            Line(path, time, priceName, price?.Values ?? [], priceUnit, PriceGrid, ("accent", "solid"), isMarked: true),
            .. losses.Select((l, i) => Line(
                path, time, lossUnit.Label(l.Name), l.Values, lossUnit, LossGrid, LossStyles[i], isMarked: i == 0)),
        ];
        return new Chart
        {
            Id = "path",
            Title = "Price and losses over time",
            About =
                $"The upper chart shows the {priceName}. The lower chart shows cumulative losses, excluding changes "
                + "in the value of holdings and liquidation penalties. The numbers refer to the event timeline.",
            Option = new
            {
                animation = false,
                textStyle = ChartOptions.TextStyle,
                tooltip = ChartOptions.CreateTooltip("category", "axis"),
                axisPointer = new { link = new[] { new { xAxisIndex = "all" } } },
                legend = Legend(losses.Select(l => lossUnit.Label(l.Name))),
                grid = new object[]
                {
                    new { left = LeftMargin, right = RightMargin, top = 46, height = 110, outerBoundsMode = "none" },
                    new { left = LeftMargin, right = RightMargin, top = 224, bottom = 44, outerBoundsMode = "none" },
                },
                xAxis = new[] { CreateTimeAxis(path, time, PriceGrid), CreateTimeAxis(path, time, LossGrid) },
                yAxis = new[]
                {
                    CreateVerticalAxis(priceName, PriceGrid),
                    CreateVerticalAxis(lossUnit.Label("cumulative loss"), LossGrid),
                },
                series,
            },
            Table = "columns",
            Head = [$"time ({time.Name})", priceName, .. losses.Select(l => lossUnit.Label(l.Name))],
            Height = 470,
        };
    }

    private static List<(string Name, IReadOnlyList<double> Values)> Losses(PathSeries path)
    {
        var namedCount = path.Losses.Count > MaxNamedLosses + 1 ? MaxNamedLosses : path.Losses.Count;
        var lines = path.Losses.Take(namedCount)
            .Select(l => ($"{l.Port.DisplayName}, {path.System[l.Instance].Name}", l.Values)).ToList();
        if (namedCount < path.Losses.Count || namedCount == 0)
        {
            // Losses can overlap, so the others are not added.
            var others = path.Losses.Skip(namedCount).ToList();
            lines.Add((namedCount == 0 ? "no counted losses" : $"largest of {others.Count} others",
                [.. path.Seconds.Select((_, t) => others.Select(l => l.Values[t]).DefaultIfEmpty().Max())]));
        }

        return lines;
    }

    private static object Line(PathSeries path, DisplayUnit time, string name, IReadOnlyList<double> values,
        DisplayUnit unit, int grid, (string Color, string Line) style, bool isMarked) => new
    {
        type = "line",
        name,
        xAxisIndex = grid,
        yAxisIndex = grid,
        showSymbol = false,
        itemStyle = new { color = ChartOptions.Color(style.Color) },
        lineStyle = new { color = ChartOptions.Color(style.Color), width = 2, type = style.Line },
        data = values.Select((v, t) => new[] { time.Convert(path.Seconds[t]), unit.Convert(v) }).ToArray(),
        markLine = isMarked ? FanChart.MarkLine(Events(path), time, path.Horizon, isNumbered: grid == PriceGrid) : null,
    };

    private static object Legend(IEnumerable<string> names) => new
    {
        type = "scroll",
        data = names.ToArray(),
        top = 172,
        left = 0,
        itemWidth = 22,
        itemHeight = 8,
        textStyle = new { color = ChartOptions.Color("ink") },
        pageTextStyle = new { color = ChartOptions.Color("muted") },
        pageIconColor = ChartOptions.Color("accent"),
        pageIconInactiveColor = ChartOptions.Color("line"),
    };

    private static Dictionary<string, object?> CreateTimeAxis(PathSeries path, DisplayUnit time, int grid)
    {
        var name = grid == PriceGrid ? null : $"time ({time.Name})";
        var axis = ChartOptions.ValueAxis(name, scale: false, isHorizontal: true);
        axis["gridIndex"] = grid;
        axis["min"] = 0;
        axis["max"] = time.Convert(path.Horizon);
        axis["splitLine"] = new { show = false };
        axis["axisLine"] = new { lineStyle = new { color = ChartOptions.Color("line") }, onZero = false };
        axis["axisPointer"] = new { label = new { formatter = $"{{value}} {time.Name}", precision = 2 } };
        if (grid == PriceGrid)
        {
            axis["axisLabel"] = new { show = false };
        }

        return axis;
    }

    /// <summary>Creates a vertical axis with its name on top, where it also fits on a narrow page.</summary>
    private static Dictionary<string, object?> CreateVerticalAxis(string name, int grid)
    {
        var axis = ChartOptions.ValueAxis(name, scale: grid == PriceGrid);
        axis["gridIndex"] = grid;
        axis["nameLocation"] = "end";
        axis["nameGap"] = grid == PriceGrid ? 22 : 8;
        axis["nameTextStyle"] = new
        {
            color = ChartOptions.Color("muted"), fontSize = 12, align = "left",
            padding = new[] { 0, 0, 0, 8 - LeftMargin },
        };
        axis["splitNumber"] = 3;
        return axis;
    }
}
