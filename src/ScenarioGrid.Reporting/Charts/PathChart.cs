using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A chart of one path, with its main price above its cumulative losses and marks for its events.</summary>
public static class PathChart
{
    /// <summary>Maximum number of losses that are drawn individually when the rest are summed.</summary>
    private const int MaxNamedLosses = 5;

    private const int Left = 62;
    private const int Right = 20;

    private static readonly (string Color, string Line)[] Styles =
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
        var money = DisplayUnit.Choose(Usd.Info, losses.SelectMany(l => l.Values));
        var priceUnit = DisplayUnit.Choose(price?.Port.Unit, price?.Values ?? []);
        var priceName = price is null ? "no market" : priceUnit.Label($"price of {path.System[price.Instance].Name}");
        object[] series =
        [
            Line(path, time, priceName, price?.Values ?? [], priceUnit, 0, ("accent", "solid"), true),
            .. losses.Select((l, i) => Line(
                path, time, money.Label(l.Name), l.Values, money, 1, Styles[i], i == 0)),
        ];
        return new Chart
        {
            Id = "path",
            Title = "Price and losses over time",
            About =
                $"The upper chart shows the {priceName}. The lower chart shows cumulative losses, excluding changes "
                + "in the value of holdings. The numbers refer to the event timeline.",
            Option = new
            {
                animation = false,
                textStyle = ChartOptions.TextStyle,
                tooltip = ChartOptions.CreateTooltip("category", "axis"),
                axisPointer = new { link = new[] { new { xAxisIndex = "all" } } },
                legend = Legend(losses.Select(l => money.Label(l.Name))),
                grid = new object[]
                {
                    new { left = Left, right = Right, top = 46, height = 110, outerBoundsMode = "none" },
                    new { left = Left, right = Right, top = 224, bottom = 44, outerBoundsMode = "none" },
                },
                xAxis = new[] { Time(path, time, 0), Time(path, time, 1) },
                yAxis = new[] { CreateVerticalAxis(priceName, 0),
                    CreateVerticalAxis(money.Label("cumulative loss"), 1) },
                series,
            },
            Table = "columns",
            Head = [$"time ({time.Name})", priceName, .. losses.Select(l => money.Label(l.Name))],
            Height = 470,
        };
    }

    private static List<(string Name, IReadOnlyList<double> Values)> Losses(PathSeries path)
    {
        var named = path.Losses.Count > MaxNamedLosses + 1 ? MaxNamedLosses : path.Losses.Count;
        var lines = path.Losses.Take(named)
            .Select(l => ($"{l.Port.DisplayName}, {path.System[l.Instance].Name}", l.Values)).ToList();
        if (named < path.Losses.Count || named == 0)
        {
            lines.Add((named == 0 ? "nothing lost" : $"{path.Losses.Count - named} others",
                [.. path.Seconds.Select((_, t) => path.Losses.Skip(named).Sum(l => l.Values[t]))]));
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
        markLine = isMarked ? FanChart.MarkLine(Events(path), time, path.Horizon, grid == 0) : null,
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

    private static Dictionary<string, object?> Time(PathSeries path, DisplayUnit time, int grid)
    {
        var axis = ChartOptions.ValueAxis(grid == 0 ? null : $"time ({time.Name})", scale: false, isLower: true);
        axis["gridIndex"] = grid;
        axis["min"] = 0;
        axis["max"] = time.Convert(path.Horizon);
        axis["splitLine"] = new { show = false };
        axis["axisLine"] = new { lineStyle = new { color = ChartOptions.Color("line") }, onZero = false };
        axis["axisPointer"] = new { label = new { formatter = $"{{value}} {time.Name}", precision = 2 } };
        if (grid == 0)
        {
            axis["axisLabel"] = new { show = false };
        }

        return axis;
    }

    /// <summary>Creates a vertical axis with its name on top, where it also fits on a narrow page.</summary>
    private static Dictionary<string, object?> CreateVerticalAxis(string name, int grid)
    {
        var axis = ChartOptions.ValueAxis(name, scale: grid == 0);
        axis["gridIndex"] = grid;
        axis["nameLocation"] = "end";
        axis["nameGap"] = grid == 0 ? 22 : 8;
        axis["nameTextStyle"] = new
        {
            color = ChartOptions.Color("muted"), fontSize = 12, align = "left", padding = new[] { 0, 0, 0, 8 - Left },
        };
        axis["splitNumber"] = 3;
        return axis;
    }
}
