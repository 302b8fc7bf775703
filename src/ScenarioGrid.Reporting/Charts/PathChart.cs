using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The main price of one path over time, and below it what was lost until then, with the lines of its story
/// marked.</summary>
public static class PathChart
{
    /// <summary>Losses that have a line of their own.</summary>
    private const int NamedMost = 5;

    private const int Left = 62;
    private const int Right = 20;

    private static readonly (string Color, string Line)[] Styles =
    [
        ("lit", "solid"), ("accent", "solid"), ("good", "dashed"), ("unsure", "dashed"), ("muted", "dotted"),
        ("faint", "dotted"),
    ];

    /// <summary>What a page embeds for it.</summary>
    public static ChartSet Of(PathSeries film)
    {
        ArgumentNullException.ThrowIfNull(film);
        return new ChartSet(new ChartData([], [], [], null), [], [Draw(film)]);
    }

    /// <summary>Lines of the story that have a time, numbered as the page numbers them.</summary>
    internal static IReadOnlyList<Onset> Events(PathSeries film) => [.. film.Story.Where(s => s.Seconds is not null)
        .Select((s, i) => new Onset(i + 1, s.Text, s.Seconds!.Value))];

    private static Chart Draw(PathSeries film)
    {
        var time = DisplayUnit.Of(Second.Info, [film.Horizon]);
        var price = film.MainPrice;
        var losses = Losses(film);
        var money = DisplayUnit.Of(Usd.Info, losses.SelectMany(l => l.Values));
        var cost = DisplayUnit.Of(price?.Port.Unit, price?.Values ?? []);
        var priceName = price is null ? "no market" : cost.Label($"price of {film.System[price.Instance].Name}");
        object[] series =
        [
            Line(film, time, priceName, price?.Values ?? [], cost, 0, ("accent", "solid"), true),
            .. losses.Select((l, i) => Line(
                film, time, money.Label(l.Name), l.Values, money, 1, Styles[i], i == 0)),
        ];
        return new Chart
        {
            Id = "path",
            Title = "Price and losses over time",
            About = $"Above the {priceName}, below the money lost until each time, without changes in what holdings "
                + "are worth. The numbers are those of the story.",
            Option = new
            {
                animation = false,
                textStyle = Parts.TextStyle,
                tooltip = Parts.TooltipOf("category", "axis"),
                axisPointer = new { link = new[] { new { xAxisIndex = "all" } } },
                legend = Legend(losses.Select(l => money.Label(l.Name))),
                grid = new object[]
                {
                    new { left = Left, right = Right, top = 46, height = 110, outerBoundsMode = "none" },
                    new { left = Left, right = Right, top = 224, bottom = 44, outerBoundsMode = "none" },
                },
                xAxis = new[] { Time(film, time, 0), Time(film, time, 1) },
                yAxis = new[] { Upright(priceName, 0), Upright(money.Label("lost until then"), 1) },
                series,
            },
            Table = "columns",
            Head = [$"time ({time.Name})", priceName, .. losses.Select(l => money.Label(l.Name))],
            Height = 470,
        };
    }

    private static List<(string Name, IReadOnlyList<double> Values)> Losses(PathSeries film)
    {
        var named = film.Losses.Count > NamedMost + 1 ? NamedMost : film.Losses.Count;
        var lines = film.Losses.Take(named)
            .Select(l => ($"{l.Port.DisplayName}, {film.System[l.Instance].Name}", l.Values)).ToList();
        if (named < film.Losses.Count || named == 0)
        {
            lines.Add((named == 0 ? "nothing lost" : $"{film.Losses.Count - named} others",
                [.. film.Seconds.Select((_, t) => film.Losses.Skip(named).Sum(l => l.Values[t]))]));
        }

        return lines;
    }

    private static object Line(PathSeries film, DisplayUnit time, string name, IReadOnlyList<double> values,
        DisplayUnit unit, int grid, (string Color, string Line) style, bool isMarked) => new
    {
        type = "line",
        name,
        xAxisIndex = grid,
        yAxisIndex = grid,
        showSymbol = false,
        itemStyle = new { color = Parts.Color(style.Color) },
        lineStyle = new { color = Parts.Color(style.Color), width = 2, type = style.Line },
        data = values.Select((v, t) => new[] { time.Show(film.Seconds[t]), unit.Show(v) }).ToArray(),
        markLine = isMarked ? FanChart.MarkLine(Events(film), time, film.Horizon, grid == 0) : null,
    };

    private static object Legend(IEnumerable<string> names) => new
    {
        type = "scroll",
        data = names.ToArray(),
        top = 172,
        left = 0,
        itemWidth = 22,
        itemHeight = 8,
        textStyle = new { color = Parts.Color("ink") },
        pageTextStyle = new { color = Parts.Color("muted") },
        pageIconColor = Parts.Color("accent"),
        pageIconInactiveColor = Parts.Color("line"),
    };

    private static Dictionary<string, object?> Time(PathSeries film, DisplayUnit time, int grid)
    {
        var axis = Parts.ValueAxis(grid == 0 ? null : $"time ({time.Name})", scale: false, isLower: true);
        axis["gridIndex"] = grid;
        axis["min"] = 0;
        axis["max"] = time.Show(film.Horizon);
        axis["splitLine"] = new { show = false };
        axis["axisLine"] = new { lineStyle = new { color = Parts.Color("line") }, onZero = false };
        axis["axisPointer"] = new { label = new { formatter = $"{{value}} {time.Name}", precision = 2 } };
        if (grid == 0)
        {
            axis["axisLabel"] = new { show = false };
        }

        return axis;
    }

    /// <summary>An axis with its name above it, where a narrow page has room for it.</summary>
    private static Dictionary<string, object?> Upright(string name, int grid)
    {
        var axis = Parts.ValueAxis(name, scale: grid == 0);
        axis["gridIndex"] = grid;
        axis["nameLocation"] = "end";
        axis["nameGap"] = grid == 0 ? 22 : 8;
        axis["nameTextStyle"] = new
        {
            color = Parts.Color("muted"), fontSize = 12, align = "left", padding = new[] { 0, 0, 0, 8 - Left },
        };
        axis["splitNumber"] = 3;
        return axis;
    }
}
