using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>One statistic over two settings, the others as in the recommended cell.</summary>
public static class HeatMapChart
{
    /// <summary>Numbers that the choices of a heat map may hold together; further measures are left out.</summary>
    private const int NumbersMax = 100_000;

    /// <summary>Squares up to which each shows its number.</summary>
    private const int LabelsMax = 160;

    /// <summary>Largest over usual value above which the colours are logarithmic.</summary>
    private const double ExtremeRatio = 20;

    /// <summary>Squares up to which there are gaps between them.</summary>
    private const int GapsMax = 600;

    /// <summary>The chart; null unless at least two axes span a full grid.</summary>
    public static Chart? Of(ReportData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        if (!data.Outcome.Grid.IsFullGrid || data.Outcome.Grid.SweptAxes.Count < 2 || data.Judged is null)
        {
            return null;
        }

        var slice = new Slice(data);
        var pairs = Pairs(data, slice);

        // A map of equal values tells nothing.
        var all = Response.Of(data).Where(r => pairs.Exists(p => IsTelling(data, slice, p, r))).ToList();
        if (all.Count == 0)
        {
            return null;
        }

        var squares = pairs.Sum(p => slice.Levels(p.X).Length * slice.Levels(p.Y).Length);
        var shown = all.Take(Math.Max(1, NumbersMax / squares)).ToList();
        var patches = new Dictionary<string, object>();
        for (var p = 0; p < pairs.Count; p++)
        {
            for (var r = 0; r < shown.Count; r++)
            {
                patches[$"{p}|{r}"] = Patch(data, slice, pairs[p], shown[r]);
            }
        }

        return new Chart
        {
            Id = "heat",
            Title = "Over two settings",
            About = "One statistic over two settings; all other settings as in the "
                + (data.Recommendation is null ? "cell judged."
                    : slice.IsChosen ? "cell chosen, which is marked by a diamond."
                    : "cell of the grid that is nearest to the choice."),
            Option = Base(),
            Pickers =
            [
                new Picker("Settings", [.. pairs.Select(p => PairName(data, p))],
                    pairs.FindIndex(p => IsTelling(data, slice, p, shown[0]))),
                new Picker("Measure", [.. shown.Select(r => Parts.Short(r.Name))]),
            ],
            Patches = patches,
            Table = "grid",
            Notes = shown.Count == all.Count ? [] : [FormattableString.Invariant(
                $"{all.Count - shown.Count} of {all.Count} measures are not shown here; cells.csv has them.")],
            Height = 460,
        };
    }

    /// <summary>All pairs, the axis with more levels across.</summary>
    private static List<(int X, int Y)> Pairs(ReportData data, Slice slice) =>
    [
        .. from i in Enumerable.Range(0, data.Outcome.Grid.SweptAxes.Count)
           from j in Enumerable.Range(i + 1, data.Outcome.Grid.SweptAxes.Count - i - 1)
           select slice.Levels(i).Length >= slice.Levels(j).Length ? (i, j) : (j, i),
    ];

    private static string PairName(ReportData data, (int X, int Y) pair) =>
        $"{Parts.Short(data.Axes[pair.X].Name)} \u00d7 {Parts.Short(data.Axes[pair.Y].Name)}";

    private static object Base() => new
    {
        animation = false,
        textStyle = Parts.TextStyle,
        tooltip = Parts.TooltipOf("grid"),
        grid = Parts.Grid(top: 12, bottom: 64),
        xAxis = Parts.CategoryAxis(null, [], isLower: true),
        yAxis = Parts.CategoryAxis(null, []),
        visualMap = Parts.ColorScaleOf(dimension: 3),
        series = new object[]
        {
            new
            {
                type = "heatmap",
                progressive = 0,
                emphasis = new { itemStyle = new { borderColor = Parts.Color("ink"), borderWidth = 2 } },
            },
            new
            {
                type = "scatter",
                symbol = "diamond",
                symbolSize = 12,
                symbolOffset = new[] { "0", "-110%" },
                silent = true,
                itemStyle = Parts.ChoiceStyle,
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

    private static bool IsTelling(ReportData data, Slice slice, (int X, int Y) pair, Response response) =>
        Squares(data, slice, pair, response).Select(s => s.Value).Where(double.IsFinite).Distinct().Count() > 1;

    /// <summary>The value of each square; not a number where the cell failed.</summary>
    private static List<(int X, int Y, double Value)> Squares(
        ReportData data, Slice slice, (int X, int Y) pair, Response response)
    {
        var xs = slice.Levels(pair.X);
        var ys = slice.Levels(pair.Y);
        long CellAt(int x, int y) => slice.At(slice.At(slice.Centre, pair.X, xs[x]), pair.Y, ys[y]);
        return [.. from x in Enumerable.Range(0, xs.Length)
                   from y in Enumerable.Range(0, ys.Length)
                   select (x, y, data.EstimateOf(CellAt(x, y), response.Measure, response.Statistic)?.Value
                       ?? double.NaN)];
    }

    /// <summary>Place of each value on the colour scale, 0 to 1. Where the largest is far above the usual one, small
    /// values get more of the scale, so that one extreme column does not eat it.</summary>
    private static (bool IsLog, Func<double, double> Place) Places(double[] values)
    {
        var low = values.Min();
        var high = values.Max();
        double[] above = [.. values.Select(v => v - low).Where(v => v > 0).Order()];
        if (above.Length == 0)
        {
            return (false, _ => 0);
        }

        var usual = above[above.Length / 2];
        var isLog = high - low > ExtremeRatio * usual;
        return (isLog, value => isLog
            ? LaneMath.Log(1 + (value - low) / usual) / LaneMath.Log(1 + (high - low) / usual)
            : (value - low) / (high - low));
    }

    private static object Patch(ReportData data, Slice slice, (int X, int Y) pair, Response response)
    {
        var xs = slice.Levels(pair.X);
        var ys = slice.Levels(pair.Y);
        var places = Squares(data, slice, pair, response);
        var values = places.Select(p => p.Value).ToList();
        var unit = DisplayUnit.Of(response.Unit, values);
        double[] finite = [.. values.Where(double.IsFinite).DefaultIfEmpty(0)];
        var low = unit.Show(finite.Min())!.Value;
        var high = unit.Show(finite.Max())!.Value;
        var (isLog, share) = Places(finite);
        var isLabelled = places.Count <= LabelsMax;
        return new
        {
            xAxis = new { name = Parts.Short(data.Axes[pair.X].Name), data = slice.Labels(pair.X) },
            yAxis = new { name = Parts.Short(data.Axes[pair.Y].Name), data = slice.Labels(pair.Y) },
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
                        borderColor = Parts.Color("panel"), borderWidth = places.Count <= GapsMax ? 1 : 0,
                    },
                    label = new { show = isLabelled, formatter = Parts.NumberOf(3), fontSize = 11 },
                    data = places.Select(p => Square(p, unit, share, isLabelled)).ToArray(),
                },
                new { data = Chosen(slice, pair, xs, ys) },
                new { data = Named(data, slice, pair, xs, ys) },
            },
        };
    }

    /// <summary>Place across and up, the value, and its place on the colour scale.</summary>
    private static object Square(
        (int X, int Y, double Value) square, DisplayUnit unit, Func<double, double> share, bool isLabelled)
    {
        double? place = double.IsFinite(square.Value) ? Math.Round(share(square.Value), 4) : null;
        return new
        {
            value = new[] { square.X, square.Y, unit.Show(square.Value), place },
            label = isLabelled && place is { } at ? new { color = Viridis.TextOn(at) } : null,
        };
    }

    private static int[][] Chosen(Slice slice, (int X, int Y) pair, int[] xs, int[] ys) =>
        !slice.IsChosen
        ? []
        : [[Array.IndexOf(xs, slice.Level(pair.X)), Array.IndexOf(ys, slice.Level(pair.Y))]];

    /// <summary>Names of the squares that have one.</summary>
    private static object[] Named(ReportData data, Slice slice, (int X, int Y) pair, int[] xs, int[] ys) =>
    [
        .. from named in slice.Named(pair.X, pair.Y)
           let x = Array.IndexOf(xs, data.Outcome.Grid.Level(named.Cell, pair.X))
           let y = Array.IndexOf(ys, data.Outcome.Grid.Level(named.Cell, pair.Y))
           where x >= 0 && y >= 0
           select new { name = named.Name, value = new[] { x, y } },
    ];

    private static string Short(double value) => QuantityFormat.Number(value);
}
