using System.Globalization;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The fragments of ECharts options that all charts share.</summary>
internal static class ChartOptions
{
    public const string Font = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Helvetica Neue', Arial, sans-serif";

    /// <summary>Maximum width of a label on a category axis, in pixels.</summary>
    private const int LabelWidth = 132;
    private const int VerticalLabelWidth = 168;

    /// <summary>Gap between a horizontal axis and its name, in pixels. Vertical axes adjust automatically.</summary>
    private const int NameGap = 28;

    /// <summary>Maximum length of an identifier that is not shortened.</summary>
    private const int MaxIdentifierLength = 34;

    /// <summary>Number of characters of an instance name that remain when an identifier is shortened.</summary>
    private const int MinInstanceLength = 6;

    /// <summary>Approximate number of intervals between the ticks of a numeric axis.</summary>
    private const int TickIntervals = 5;

    /// <summary>Maximum length of a display label that is not shortened.</summary>
    private const int MaxLabelLength = 76;

    /// <summary>Returns a marker for a colour of the page's theme. <see cref="Chart"/> explains markers.</summary>
    public static object Color(string name) => new Dictionary<string, object> { ["$color"] = name };

    /// <summary>Returns a marker that formats numbers with a given number of significant digits.</summary>
    public static object NumberFormat(int digits) => new Dictionary<string, object> { ["$number"] = digits };

    public static object Number { get; } = NumberFormat(4);

    /// <summary>A marker that formats a point as the name of its cell.</summary>
    public static object Name { get; } = new Dictionary<string, object> { ["$name"] = true };

    /// <summary>Returns a marker for a tooltip function in report.js.</summary>
    public static object Tooltip(string kind) => new Dictionary<string, object> { ["$tooltip"] = kind };

    /// <summary>Returns a marker for a function in report.js that draws a custom series.</summary>
    public static object Render(string kind) => new Dictionary<string, object> { ["$render"] = kind };

    /// <summary>Returns a marker for a group of rows of the <see cref="ChartData"/>, such as "frontier".</summary>
    public static object Rows(string standing) => new Dictionary<string, object> { ["$cells"] = standing };

    /// <summary>The style of the recommended cell's diamond on a coloured background.</summary>
    public static object ChoiceStyle { get; } =
        new { color = Color("choice"), borderColor = "#ffffff", borderWidth = 1.5, opacity = 1 };

    /// <summary>
    /// Creates a series that labels the current configuration and the presets. It is drawn on top and ignores the
    /// pointer.
    /// </summary>
    public static object NamedPoints(int dataset) => new
    {
        type = "scatter",
        datasetIndex = dataset,
        symbol = "circle",
        symbolSize = 16,
        silent = true,
        z = 7,
        itemStyle = new { color = "transparent", borderColor = Color("ink"), borderWidth = 1.5, opacity = 1 },
        label = new
        {
            show = true, position = "top", formatter = Name, fontSize = 11, color = Color("ink"),
            textBorderColor = Color("panel"), textBorderWidth = 3,
        },
        labelLayout = new { moveOverlap = "shiftX" },
        tooltip = new { show = false },
    };

    /// <summary>The colour scale below a chart. The chart's patches set its range.</summary>
    public static object ColorScale { get; } = CreateColorScale(null);

    /// <summary>Creates a colour scale for one dimension of the data, with values from 0 to 1.</summary>
    public static object CreateColorScale(int? dimension) => new
    {
        dimension,
        min = 0,
        max = 1,
        type = "continuous",
        orient = "horizontal",
        left = "center",
        bottom = 0,
        itemWidth = 12,
        itemHeight = 160,
        calculable = false,
        seriesIndex = 0,
        inRange = new { color = Viridis.Stops },
        textStyle = new { color = Color("muted") },
        textGap = 10,
    };

    /// <summary>Maximum width of a bar, in pixels.</summary>
    public const int BarWidth = 48;

    /// <summary>Returns the series type. Categories have no order, so they are drawn as bars.</summary>
    public static string LineOrBar(bool isCategorical) => isCategorical ? "bar" : "line";

    public static object TextStyle { get; } = new { fontFamily = Font, fontSize = 12 };

    /// <summary>Creates a tooltip. Its formatter sets only text, so user input cannot inject markup.</summary>
    public static object CreateTooltip(string kind, string trigger = "item") => new
    {
        trigger,
        confine = true,
        formatter = Tooltip(kind),
        backgroundColor = Color("panel"),
        borderColor = Color("line"),
        padding = 0,
        textStyle = new { color = Color("ink"), fontSize = 12, fontFamily = Font },
        axisPointer = new { type = "line", lineStyle = new { color = Color("muted") } },
    };

    /// <summary>Creates a numeric axis. With <paramref name="scale"/>, the axis need not include zero.</summary>
    public static Dictionary<string, object?> ValueAxis(
        string? name, bool scale = true, bool isHorizontal = false) => new()
    {
        ["type"] = "value",
        ["scale"] = scale,
        ["name"] = name,
        ["nameLocation"] = "middle",
        ["nameTextStyle"] = new { color = Color("muted"), fontSize = 12 },
        ["nameGap"] = isHorizontal ? NameGap : null,
        ["nameTruncate"] = new { maxWidth = 260, ellipsis = "\u2026" },
        ["axisLine"] = new { show = false },
        ["axisTick"] = new { show = false },
        ["axisLabel"] = new { color = Color("muted"), formatter = Number, hideOverlap = true },
        ["splitLine"] = new { lineStyle = new { color = Color("grid") } },
        ["splitNumber"] = TickIntervals,
    };

    /// <summary>Creates a category axis.</summary>
    public static Dictionary<string, object?> CategoryAxis(
        string? name, IReadOnlyList<string>? labels, bool isVertical = false, bool isHorizontal = false) => new()
    {
        ["type"] = "category",
        ["data"] = labels,
        ["name"] = name,
        ["nameLocation"] = "middle",
        ["nameTextStyle"] = new { color = Color("muted"), fontSize = 12 },
        ["nameGap"] = isHorizontal ? NameGap : null,
        ["nameTruncate"] = new { maxWidth = 260, ellipsis = "\u2026" },
        ["axisLine"] = new { lineStyle = new { color = Color("line") } },
        ["axisTick"] = new { show = false },
        ["axisLabel"] = new
        {
            color = Color("muted"), hideOverlap = true,
            width = isVertical ? VerticalLabelWidth : LabelWidth, overflow = "truncate",
        },
        ["splitLine"] = new { show = false },
    };

    /// <summary>Creates the margins of a chart. ECharts keeps axis labels and names inside them.</summary>
    public static object Grid(int top = 16, int bottom = 12) => new
    {
        left = 8, right = 20, top, bottom, containLabel = false, outerBoundsMode = "same", outerBoundsContain = "all",
    };

    /// <summary>
    /// Shortens a label. In an identifier, the instance name is shortened first, so that the measure stays readable.
    /// </summary>
    public static string Shorten(string name)
    {
        if (name.Contains(' ', StringComparison.Ordinal))
        {
            return name.Length <= MaxLabelLength ? name : name[..(MaxLabelLength - 1)] + "\u2026";
        }

        var dot = name.IndexOf('.', StringComparison.Ordinal);
        if (name.Length <= MaxIdentifierLength || dot < 0)
        {
            return name.Length <= MaxIdentifierLength ? name : name[..(MaxIdentifierLength - 1)] + "\u2026";
        }

        var available = MaxIdentifierLength - 1 - (name.Length - dot);
        var instanceLength = Math.Clamp(available, Math.Min(MinInstanceLength, dot), dot);
        var shortened = instanceLength < dot ? name[..instanceLength] + "\u2026" + name[dot..] : name;
        return shortened.Length <= 2 * MaxIdentifierLength
            ? shortened
            : shortened[..(2 * MaxIdentifierLength)] + "\u2026";
    }

    /// <summary>Returns an axis range that contains two values and has round ends and ticks.</summary>
    public static AxisRange ChooseScale(double low, double high)
    {
        var span = high > low ? high - low : Math.Max(Math.Abs(high), 1);
        var power = PowerBelow(span / TickIntervals);
        var mantissa = span / TickIntervals / power;
        double[] multiples = [1, 2, 2.5, 5];
        var step = power * multiples.FirstOrDefault(multiple => mantissa <= multiple, 10);
        var first = Math.Floor(low / step + 1e-9);
        var last = Math.Ceiling(high / step - 1e-9);
        return new AxisRange(
            RemoveRoundingError(first * step),
            RemoveRoundingError(Math.Max(last, first + 1) * step),
            RemoveRoundingError(step));
    }

    /// <summary>
    /// Returns the largest power of ten that does not exceed a value. It reads the decimal exponent, because logarithms
    /// can differ between platforms.
    /// </summary>
    public static double PowerBelow(double value)
    {
        var digits = value.ToString("E15", CultureInfo.InvariantCulture);
        var exponent = digits[digits.IndexOf('E', StringComparison.Ordinal)..];
        return double.Parse("1" + exponent, CultureInfo.InvariantCulture);
    }

    private static double RemoveRoundingError(double value) =>
        double.Parse(value.ToString("G12", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    public static object Legend(params string[] names) => new
    {
        data = names.Select(n => n is "recommended" or "nearest to passing"
            ? (object)new { name = n, icon = "diamond" }
            : n).ToArray(),
        top = 0,
        left = 0,
        icon = "circle",
        itemWidth = 10,
        itemHeight = 10,
        itemGap = 16,
        textStyle = new { color = Color("ink") },
    };
}

/// <summary>The range of a numeric axis and the distance between its ticks.</summary>
internal sealed record AxisRange(double Low, double High, double Step);
