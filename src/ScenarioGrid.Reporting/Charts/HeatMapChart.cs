using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A heat map of one statistic over two parameters, with the others fixed as in the reported cell.</summary>
internal static class HeatMapChart
{
    /// <summary>Maximum total number of values in all views of a heat map. Further measures are omitted.</summary>
    private const int MaxValues = 100_000;

    /// <summary>Maximum number of squares for which values are printed.</summary>
    private const int MaxLabelledSquares = 160;

    /// <summary>Ratio of the range to the median above which the colour scale is logarithmic.</summary>
    private const double ExtremeRatio = 20;

    /// <summary>Maximum number of squares for which borders are drawn.</summary>
    private const int MaxBorderedSquares = 600;

    /// <summary>Creates the chart. Returns null unless at least two parameters span a full grid.</summary>
    public static Chart? Create(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        if (!data.Outcome.Grid.IsFullGrid || data.Outcome.Grid.SweptAxes.Count < 2 || data.Reported is null)
        {
            return null;
        }

        var slice = new Slice(data);
        var pairs = Pairs(data, slice);

        // Statistics that are constant in every view are omitted.
        var all = Response.GetAll(data).Where(r => pairs.Exists(p => Varies(data, slice, p, r))).ToList();
        if (all.Count == 0)
        {
            return null;
        }

        var squares = pairs.Sum(p => slice.Levels(p.X).Length * slice.Levels(p.Y).Length);
        var shown = all.Take(Math.Max(1, MaxValues / squares)).ToList();
        var patches = new Dictionary<string, object>();
        for (var p = 0; p < pairs.Count; p++)
        {
            for (var r = 0; r < shown.Count; r++)
            {
                patches[$"{p}|{r}"] = Patch(data, slice, pairs[p], shown[r]);
            }
        }

        var centre = (data.Recommendation, slice.IsChosen) switch
        {
            (null, _) => "reported cell",
            (_, true) => "chosen cell, which is marked by a diamond",
            _ => "grid cell that is nearest to the chosen one",
        };
        return new Chart
        {
            Id = "heat",
            Title = "Response to two parameters",
            About = $"One statistic over two parameters. All other parameters are set as in the {centre}.",
            Option = Base(),
            Pickers =
            [
                new Picker("Settings", [.. pairs.Select(p => PairName(data, p))],
                    pairs.FindIndex(p => Varies(data, slice, p, shown[0]))),
                new Picker("Measure", [.. shown.Select(r => ChartOptions.Shorten(r.Name))]),
            ],
            Patches = patches,
            Table = "grid",
            Notes = shown.Count == all.Count ? [] : [FormattableString.Invariant(
                $"{all.Count - shown.Count} of {all.Count} measures are not shown here; cells.csv has them.")],
            Height = 460,
        };
    }

    /// <summary>Returns all pairs of swept parameters. The one with more levels goes on the x axis.</summary>
    private static List<(int X, int Y)> Pairs(ReportData data, Slice slice) =>
    [
        .. from i in Enumerable.Range(0, data.Outcome.Grid.SweptAxes.Count)
           from j in Enumerable.Range(i + 1, data.Outcome.Grid.SweptAxes.Count - i - 1)
           select slice.Levels(i).Length >= slice.Levels(j).Length ? (i, j) : (j, i),
    ];

    private static string PairName(ReportData data, (int X, int Y) pair) =>
        $"{ChartOptions.Shorten(data.Axes[pair.X].Name)} \u00d7 {ChartOptions.Shorten(data.Axes[pair.Y].Name)}";

    private static object Base() => new
    {
        animation = false,
        textStyle = ChartOptions.TextStyle,
        tooltip = ChartOptions.CreateTooltip("grid"),
        grid = ChartOptions.Grid(top: 12, bottom: 64),
        xAxis = ChartOptions.CategoryAxis(null, [], isLower: true),
        yAxis = ChartOptions.CategoryAxis(null, []),
        visualMap = ChartOptions.CreateColorScale(dimension: 3),
        series = new object[]
        {
            new
            {
                type = "heatmap",
                progressive = 0,
                emphasis = new { itemStyle = new { borderColor = ChartOptions.Color("ink"), borderWidth = 2 } },
            },
            new
            {
                type = "scatter",
                symbol = "diamond",
                symbolSize = 12,
                symbolOffset = new[] { "0", "-110%" },
                silent = true,
                itemStyle = ChartOptions.ChoiceStyle,
                tooltip = new { show = false },
                z = 5,
            },
            new
            {
                type = "scatter",
                symbolSize = 1,
                silent = true,
                label = new
                {
                    show = true, position = "bottom", distance = 10, formatter = "{b}", fontSize = 11,
                    color = "#ffffff", textBorderColor = "#000000", textBorderWidth = 2,
                },
                tooltip = new { show = false },
                z = 5,
            },
        },
    };

    private static bool Varies(ReportData data, Slice slice, (int X, int Y) pair, Response response) =>
        Squares(data, slice, pair, response).Select(s => s.Value).Where(double.IsFinite).Distinct().Count() > 1;

    /// <summary>Returns the value of each square, which is NaN if the cell could not be computed.</summary>
    private static List<GridValue> Squares(
        ReportData data, Slice slice, (int X, int Y) pair, Response response)
    {
        var xs = slice.Levels(pair.X);
        var ys = slice.Levels(pair.Y);
        long CellAt(int x, int y) => slice.At(slice.At(slice.Centre, pair.X, xs[x]), pair.Y, ys[y]);
        return [.. from x in Enumerable.Range(0, xs.Length)
                   from y in Enumerable.Range(0, ys.Length)
                   select new GridValue(x, y, data.GetEstimate(CellAt(x, y), response.Measure, response.Statistic)?.Value
                       ?? double.NaN)];
    }

    /// <summary>
    /// Returns the mapping from values to the colour scale, from 0 to 1. It is logarithmic if there are outliers, so
    /// that the other values remain distinguishable.
    /// </summary>
    private static (bool IsLog, Func<double, double> Place) CreateColourScale(double[] values)
    {
        var low = values.Min();
        var high = values.Max();
        double[] above = [.. values.Select(v => v - low).Where(v => v > 0).Order()];
        if (above.Length == 0)
        {
            return (false, _ => 0);
        }

        var median = above[above.Length / 2];
        var isLog = high - low > ExtremeRatio * median;
        return (isLog, value => isLog
            ? LaneMath.Log(1 + (value - low) / median) / LaneMath.Log(1 + (high - low) / median)
            : (value - low) / (high - low));
    }

    private static object Patch(ReportData data, Slice slice, (int X, int Y) pair, Response response)
    {
        var xs = slice.Levels(pair.X);
        var ys = slice.Levels(pair.Y);
        var places = Squares(data, slice, pair, response);
        var values = places.Select(p => p.Value).ToList();
        var unit = DisplayUnit.Choose(response.Unit, values);
        double[] finite = [.. values.Where(double.IsFinite).DefaultIfEmpty(0)];
        var low = unit.Convert(finite.Min())!.Value;
        var high = unit.Convert(finite.Max())!.Value;
        var (isLog, share) = CreateColourScale(finite);
        var isLabelled = places.Count <= MaxLabelledSquares;
        return new
        {
            xAxis = new { name = ChartOptions.Shorten(data.Axes[pair.X].Name), data = slice.Labels(pair.X) },
            yAxis = new { name = ChartOptions.Shorten(data.Axes[pair.Y].Name), data = slice.Labels(pair.Y) },
            visualMap = new
            {
                text = new[]
                {
                    $"{Short(high)} {unit.Name}{(isLog ? ", log colours" : "")}", $"{Short(low)} {unit.Name}",
                },
            },
            series = new object[]
            {
                new
                {
                    name = unit.Label(response.Name),
                    itemStyle = new
                    {
                        borderColor = ChartOptions.Color("panel"), borderWidth = places.Count <= MaxBorderedSquares ? 1 : 0,
                    },
                    label = new { show = isLabelled, formatter = ChartOptions.NumberFormat(3), fontSize = 11 },
                    data = places.Select(p => Square(p, unit, share, isLabelled)).ToArray(),
                },
                new { data = Chosen(slice, pair, xs, ys) },
                new { data = Named(data, slice, pair, xs, ys) },
            },
        };
    }

    /// <summary>Creates the data of a square: its position, its value and its position on the colour scale.</summary>
    private static object Square(
        GridValue square, DisplayUnit unit, Func<double, double> share, bool isLabelled)
    {
        double? place = double.IsFinite(square.Value) ? Math.Round(share(square.Value), 4) : null;
        return new
        {
            value = new[] { square.X, square.Y, unit.Convert(square.Value), place },
            label = isLabelled && place is { } at ? new { color = Viridis.TextOn(at) } : null,
        };
    }

    private static int[][] Chosen(Slice slice, (int X, int Y) pair, int[] xs, int[] ys) =>
        !slice.IsChosen
        ? []
        : [[Array.IndexOf(xs, slice.Level(pair.X)), Array.IndexOf(ys, slice.Level(pair.Y))]];

    /// <summary>Creates the labels of the named cells.</summary>
    private static object[] Named(ReportData data, Slice slice, (int X, int Y) pair, int[] xs, int[] ys)
    {
        var grid = data.Outcome.Grid;
        var namedCells = slice.Named(pair.X, pair.Y);
        var labels =
            from named in namedCells
            let x = Array.IndexOf(xs, grid.Level(named.Cell, pair.X))
            let y = Array.IndexOf(ys, grid.Level(named.Cell, pair.Y))
            where x >= 0 && y >= 0
            select new { name = named.Name, value = new[] { x, y } };
        return [.. labels];
    }

    private static string Short(double value) => QuantityFormat.Number(value);

    private sealed record GridValue(int X, int Y, double Value);
}
