using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>
/// The alternative to the heat map: a line chart for one parameter, or a scatter chart for a sampled design. Such a
/// sweep evaluates scattered points, such as a Latin hypercube, instead of every combination of values.
/// </summary>
internal static class ResponseChart
{
    /// <summary>The index of the swept parameter in a line chart, which has only one.</summary>
    private const int SweptAxis = 0;

    /// <summary>Creates the chart. Returns null if a heat map applies or nothing is swept.</summary>
    public static Chart? Create(ReportData data, ChartData cells)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cells);
        if (data.Outcome.Grid.SweptAxes.Count == 0 || cells.Rows.Count < 2 || data.Reported is null)
        {
            return null;
        }

        if (data.Outcome.Grid.IsFullGrid)
        {
            return data.Outcome.Grid.SweptAxes.Count == 1 ? CreateLineChart(data) : null;
        }

        return cells.Objectives.Count > 0 ? CreateScatterChart(data, cells) : null;
    }

    private static Chart CreateLineChart(ReportData data)
    {
        var slice = new Slice(data);
        var responses = Response.GetAll(data);
        var name = ChartOptions.Shorten(data.Axes[SweptAxis].Name);
        var axis = ChartOptions.CategoryAxis(name, slice.Labels(SweptAxis), isHorizontal: true);
        axis["boundaryGap"] = true;
        return new Chart
        {
            Id = "response",
            Title = "Response to the parameter",
            About = "One statistic at each level of the parameter, with its 95 % confidence interval as a band. "
                + "There is no band where the paths leave the interval open.",
            Option = new
            {
                animation = false,
                textStyle = ChartOptions.TextStyle,
                tooltip = ChartOptions.CreateTooltip("category", "axis"),
                grid = ChartOptions.Grid(top: 20),
                xAxis = axis,
                yAxis = ChartOptions.ValueAxis(null),
                series = new object[]
                {
                    new
                    {
                        type = "custom", name = "95 % interval", renderItem = ChartOptions.Render("band"),
                        silent = true, encode = new { x = 0, y = new[] { 1, 2 } },
                        itemStyle = new { color = ChartOptions.Color("accent"), opacity = 0.2 },
                    },
                    new
                    {
                        type = "line", name = "estimate", symbolSize = 8, symbol = "circle",
                        barMaxWidth = ChartOptions.BarWidth,
                        itemStyle = new { color = ChartOptions.Color("accent") },
                        lineStyle = new { color = ChartOptions.Color("accent"), width = 2 },
                        markLine = Marks(data, slice),
                    },
                },
            },
            Pickers = [new Picker("Measure", [.. responses.Select(r => ChartOptions.Shorten(r.Name))])],
            Patches = responses.Select((r, i) => (Key: $"{i}", Patch: LinePatch(data, slice, r)))
                .ToDictionary(p => p.Key, p => p.Patch),
            Table = "columns",
            Head = ["level", "low", "high", "estimate"],
            Height = 360,
        };
    }

    /// <summary>Creates vertical lines at the recommendation, the current configuration and the presets.</summary>
    private static object Marks(ReportData data, Slice slice)
    {
        int GetPosition(int level) => Array.IndexOf(slice.Levels(SweptAxis), level);

        var namedCells = slice.Named(SweptAxis).Where(named => named.Cell != data.Recommendation?.Cell.Index);
        var namedLines = namedCells.Select(named => new
        {
            xAxis = GetPosition(data.Outcome.Grid.Level(named.Cell, SweptAxis)),
            lineStyle = new { color = ChartOptions.Color("muted") },
            label = new { color = ChartOptions.Color("ink"), formatter = named.Name },
        });
        object[] chosenLines = slice.IsChosen ? [new { xAxis = GetPosition(slice.Level(SweptAxis)) }] : [];
        object[] lines = [.. namedLines, .. chosenLines];
        return new
        {
            silent = true,
            symbol = "none",
            lineStyle = new { color = ChartOptions.Color("choice"), type = "dashed" },
            label = new { color = ChartOptions.Color("choice"), formatter = "\u25c6" },
            data = lines,
        };
    }

    private static object LinePatch(ReportData data, Slice slice, Response response)
    {
        var estimates = slice.Levels(SweptAxis).Select(level =>
            data.GetEstimate(slice.At(slice.Centre, SweptAxis, level), response.Measure, response.Statistic)).ToList();
        var isCategorical = data.IsCategorical(SweptAxis);
        var unit = DisplayUnit.Choose(response.Unit, estimates.Select(e => e?.Value ?? 0));
        double? Convert(double? value) => value is { } v ? unit.Convert(v) : null;
        return new
        {
            yAxis = new { name = unit.Label(ChartOptions.Shorten(response.Name)), scale = !isCategorical },
            series = new object[]
            {
                new
                {
                    renderItem = ChartOptions.Render(isCategorical ? "whisker" : "band"),
                    data = estimates.Select((e, i) => new[] { i, Convert(e?.Low), Convert(e?.High) }).ToArray(),
                },
                new
                {
                    type = ChartOptions.LineOrBar(isCategorical),
                    data = estimates.Select((e, i) => new[] { i, Convert(e?.Value) }).ToArray(),
                },
            },
        };
    }

    private static Chart CreateScatterChart(ReportData data, ChartData cells)
    {
        var names = data.Outcome.Grid.SweptAxes.Select(a => ChartOptions.Shorten(a.Name)).ToList();
        var hasOneParameter = names.Count == 1;
        var patches = new Dictionary<string, object>();
        for (var objective = 0; objective < cells.Objectives.Count; objective++)
        {
            for (var x = 0; x < names.Count; x++)
            {
                for (var y = 0; y < names.Count; y++)
                {
                    if (hasOneParameter || x != y)
                    {
                        var key = hasOneParameter ? $"{x}|{objective}" : $"{x}|{y}|{objective}";
                        patches[key] = ScatterPatch(data, cells, x, hasOneParameter ? -1 : y, objective);
                    }
                }
            }
        }

        var objectives = new Picker("Objective", [.. cells.Objectives.Select(o => ChartOptions.Shorten(o.Name))]);
        return new Chart
        {
            Id = "response",
            Title = hasOneParameter ? "Response to the parameter" : "Response to two parameters",
            About = "Each point is a cell, coloured by its estimate of an objective. All parameters vary at once.",
            Option = CreateScatterOption(hasOneParameter),
            Pickers = hasOneParameter
                ? [new Picker("X axis", names), objectives]
                : [new Picker("X axis", names), new Picker("Y axis", names, Picked: 1), objectives],
            Patches = patches,
            Table = "cells",
            Notes = cells.Omitted is null ? [] : [cells.Omitted],
            Height = 460,
        };
    }

    private static object CreateScatterOption(bool hasOneParameter) => new
    {
        animation = false,
        textStyle = ChartOptions.TextStyle,
        tooltip = ChartOptions.CreateTooltip("cell"),
        grid = ChartOptions.Grid(top: 12, bottom: 64),
        dataset = new object[]
        {
            new { source = ChartOptions.Rows("all"), sourceHeader = false },
            new { source = ChartOptions.Rows("recommended"), sourceHeader = false },
            new { source = ChartOptions.Rows("named"), sourceHeader = false },
        },
        visualMap = ChartOptions.ColorScale,
        series = new object[]
        {
            new
            {
                type = "scatter", datasetIndex = 0, cells = true, progressive = 0,
                symbolSize = hasOneParameter ? 9 : 10,
                itemStyle = new { borderColor = ChartOptions.Color("line"), borderWidth = 0.5 },
                emphasis = new
                {
                    scale = 1.6, itemStyle = new { borderColor = ChartOptions.Color("ink"), borderWidth = 2 },
                },
            },
            new
            {
                type = "scatter", datasetIndex = 1, symbol = "diamond", symbolSize = 20, silent = true,
                itemStyle = ChartOptions.ChoiceStyle,
            },
            ChartOptions.NamedPoints(dataset: 2),
        },
    };

    /// <summary>Plots the parameters with the indices x and y. If y is -1, the objective is on the y axis.</summary>
    private static object ScatterPatch(ReportData data, ChartData cells, int x, int y, int objective)
    {
        var column = cells.GetObjectiveColumn(objective);
        double[] values = [.. cells.Rows.Select(r => r[column] ?? double.NaN).Where(double.IsFinite).DefaultIfEmpty(0)];
        var low = values.Min();
        var high = values.Max();
        var unit = data.ObjectiveUnits[objective];
        var yColumn = y < 0 ? column : ChartData.FirstSettingColumn + y;
        var encode = new { x = ChartData.FirstSettingColumn + x, y = yColumn };
        return new
        {
            xAxis = Axis(cells.Settings[x], isHorizontal: true),
            yAxis = y < 0
                ? ChartOptions.ValueAxis(unit.Label(ChartOptions.Shorten(cells.Objectives[objective].Name)))
                : Axis(cells.Settings[y], isHorizontal: false),
            visualMap = new
            {
                dimension = column, min = low, max = high > low ? high : low + 1,
                text = new[] { high, low }.Select(v => $"{QuantityFormat.Number(v)} {unit.Name}").ToArray(),
            },
            series = new[] { new { encode }, new { encode }, new { encode } },
        };
    }

    private static Dictionary<string, object?> Axis(SettingColumn column, bool isHorizontal)
    {
        var name = ChartOptions.Shorten(column.Name);
        return column.Labels is { } labels
            ? ChartOptions.CategoryAxis(name, labels, isHorizontal: isHorizontal)
            : ChartOptions.ValueAxis(new DisplayUnit(1, column.Unit).Label(name), isHorizontal: isHorizontal);
    }
}
