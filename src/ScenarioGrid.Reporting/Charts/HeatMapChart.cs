using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>
/// A heat map of one statistic over two parameters. The other parameters are fixed as in the cell that the report is
/// about.
/// </summary>
internal static class HeatMapChart
{
    /// <summary>
    /// Maximum total number of values in all views of a heat map. A view shows one statistic over one pair of
    /// parameters. Further statistics are omitted.
    /// </summary>
    private const int MaxValues = 100_000;

    /// <summary>Maximum number of squares for which values are printed.</summary>
    private const int MaxLabelledSquares = 160;

    /// <summary>Ratio of the range to the median above which the colour scale is logarithmic.</summary>
    private const double ExtremeRatio = 20;

    /// <summary>Maximum number of squares for which borders are drawn.</summary>
    private const int MaxBorderedSquares = 600;

    /// <summary>The index of the colour position in the data of a square, after x, y and the value.</summary>
    private const int ColourDimension = 3;

    /// <summary>The diagonal lines that mark a cell that racing has stopped.</summary>
    private static readonly object Hatching = new
    {
        color = "rgba(160, 160, 160, 0.55)",
        dashArrayX = new[] { 1, 0 },
        dashArrayY = new[] { 2, 7 },
        rotation = -Math.PI / 4,
    };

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
        var responses = Response.GetAll(data).Where(r => pairs.Exists(p => Varies(data, slice, p, r))).ToList();
        if (responses.Count == 0)
        {
            return null;
        }

        var squareCount = pairs.Sum(p => slice.Levels(p.X).Length * slice.Levels(p.Y).Length);
        var shown = responses.Take(Math.Max(1, MaxValues / squareCount)).ToList();
        var omitted = responses.Count - shown.Count;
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
            About = "One statistic over two parameters, in the base case."
                + $" All other parameters are set as in the {centre}.",
            Option = CreateOption(),
            Pickers =
            [
                new Picker("Settings", [.. pairs.Select(p => PairName(data, p))],
                    pairs.FindIndex(p => Varies(data, slice, p, shown[0]))),
                new Picker("Measure", [.. shown.Select(r => ChartOptions.Shorten(r.Name))]),
            ],
            Patches = patches,
            Table = "grid",
            Notes = omitted == 0 ? [] : [FormattableString.Invariant(
                $"{omitted} of {responses.Count} measures are not shown here; cells.csv has them.")],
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

    private static object CreateOption() => new
    {
        animation = false,
        textStyle = ChartOptions.TextStyle,
        tooltip = ChartOptions.CreateTooltip("grid"),
        grid = ChartOptions.Grid(top: 12, bottom: 64),
        xAxis = ChartOptions.CategoryAxis(null, [], isHorizontal: true),
        yAxis = ChartOptions.CategoryAxis(null, []),
        visualMap = ChartOptions.CreateColorScale(ColourDimension),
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
        var xLevels = slice.Levels(pair.X);
        var yLevels = slice.Levels(pair.Y);
        GridValue CreateSquare(int x, int y)
        {
            var cell = slice.At(slice.At(slice.Centre, pair.X, xLevels[x]), pair.Y, yLevels[y]);
            var estimate = data.GetEstimate(cell, response.Measure, response.Statistic);
            return new GridValue(x, y, estimate?.Value ?? double.NaN, data.FindCell(cell) is { IsStopped: true });
        }

        var squares =
            from x in Enumerable.Range(0, xLevels.Length)
            from y in Enumerable.Range(0, yLevels.Length)
            select CreateSquare(x, y);
        return [.. squares];
    }

    /// <summary>
    /// Returns the mapping from values to the colour scale, from 0 to 1. It is logarithmic if there are outliers, so
    /// that the other values remain distinguishable.
    /// </summary>
    private static (bool IsLog, Func<double, double> Place) CreateColourScale(double[] values)
    {
        var low = values.Min();
        var high = values.Max();
        double[] excesses = [.. values.Select(v => v - low).Where(v => v > 0).Order()];
        if (excesses.Length == 0)
        {
            return (false, _ => 0);
        }

        var median = excesses[excesses.Length / 2];
        var isLog = high - low > ExtremeRatio * median;
        return (isLog, value => isLog
            ? LaneMath.Log(1 + (value - low) / median) / LaneMath.Log(1 + (high - low) / median)
            : (value - low) / (high - low));
    }

    private static object Patch(ReportData data, Slice slice, (int X, int Y) pair, Response response)
    {
        var xLevels = slice.Levels(pair.X);
        var yLevels = slice.Levels(pair.Y);
        var squares = Squares(data, slice, pair, response);
        var values = squares.Select(p => p.Value).ToList();
        var unit = DisplayUnit.Choose(response.Unit, values);
        double[] finite = [.. values.Where(double.IsFinite).DefaultIfEmpty(0)];
        var low = unit.Convert(finite.Min())!.Value;
        var high = unit.Convert(finite.Max())!.Value;
        var (isLog, toColour) = CreateColourScale(finite);
        var isLabelled = squares.Count <= MaxLabelledSquares;
        return new
        {
            xAxis = new { name = ChartOptions.Shorten(data.Axes[pair.X].Name), data = slice.Labels(pair.X) },
            yAxis = new { name = ChartOptions.Shorten(data.Axes[pair.Y].Name), data = slice.Labels(pair.Y) },
            visualMap = new
            {
                text = new[]
                {
                    $"{QuantityFormat.Number(high)} {unit.Name}{(isLog ? ", log colours" : "")}",
                    $"{QuantityFormat.Number(low)} {unit.Name}",
                },
            },
            series = new object[]
            {
                new
                {
                    name = unit.Label(response.Name),
                    itemStyle = new
                    {
                        borderColor = ChartOptions.Color("panel"),
                        borderWidth = squares.Count <= MaxBorderedSquares ? 1 : 0,
                    },
                    label = new { show = isLabelled, formatter = ChartOptions.NumberFormat(3), fontSize = 11 },
                    data = squares.Select(p => Square(p, unit, toColour, isLabelled)).ToArray(),
                },
                new { data = LocateChosenCell(slice, pair, xLevels, yLevels) },
                new { data = LabelNamedCells(data, slice, pair, xLevels, yLevels) },
            },
        };
    }

    /// <summary>Creates the data of a square: its position, its value and its position on the colour scale.</summary>
    private static object Square(
        GridValue square, DisplayUnit unit, Func<double, double> toColour, bool isLabelled)
    {
        double? colour = double.IsFinite(square.Value) ? Math.Round(toColour(square.Value), 4) : null;
        return new
        {
            value = new[] { square.X, square.Y, unit.Convert(square.Value), colour },
            label = isLabelled && colour is { } position ? new { color = Viridis.TextOn(position) } : null,
            itemStyle = square.IsStopped ? new { decal = Hatching } : null,
        };
    }

    /// <summary>Returns the position of the recommended cell's marker, if the slice contains that cell.</summary>
    private static int[][] LocateChosenCell(Slice slice, (int X, int Y) pair, int[] xLevels, int[] yLevels) =>
        slice.IsChosen
            ? [[Array.IndexOf(xLevels, slice.Level(pair.X)), Array.IndexOf(yLevels, slice.Level(pair.Y))]]
            : [];

    /// <summary>Creates the labels of the current configuration and the presets.</summary>
    private static object[] LabelNamedCells(
        ReportData data, Slice slice, (int X, int Y) pair, int[] xLevels, int[] yLevels)
    {
        var grid = data.Outcome.Grid;
        var namedCells = slice.Named(pair.X, pair.Y);
        var labels =
            from named in namedCells
            let x = Array.IndexOf(xLevels, grid.Level(named.Cell, pair.X))
            let y = Array.IndexOf(yLevels, grid.Level(named.Cell, pair.Y))
            where x >= 0 && y >= 0
            select new { name = named.Name, value = new[] { x, y } };
        return [.. labels];
    }

    private sealed record GridValue(int X, int Y, double Value, bool IsStopped);
}
