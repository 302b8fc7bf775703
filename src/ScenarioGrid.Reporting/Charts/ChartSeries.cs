namespace ScenarioGrid.Reporting.Charts;

/// <summary>Points that are drawn in the same way.</summary>
public sealed record ChartSeries(string Name, SeriesStyle Style, ChartColour Colour, IReadOnlyList<ChartPoint> Points)
{
    /// <summary>True if the name is written beside the last point.</summary>
    public bool IsLabelled { get; init; }

    /// <summary>Returns the colour of one of several series of equal rank.</summary>
    internal static ChartColour GetColour(int index)
    {
        ChartColour[] colours =
            [ChartColour.Accent, ChartColour.Teal, ChartColour.Violet, ChartColour.Choice, ChartColour.Ink];
        return index < colours.Length ? colours[index] : ChartColour.Faint;
    }
}

/// <summary>A point. NaN interrupts a line, and an infinite value is drawn at the end of its axis.</summary>
public sealed record ChartPoint(double X, double Y)
{
    /// <summary>The lower end of a band, or of the interval around <see cref="Y"/>.</summary>
    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>The colour, if it differs from that of the series. Each verdict also has its own shape.</summary>
    public ChartColour? Colour { get; init; }

    /// <summary>The text beside the point. It is left out if there is no room.</summary>
    public string? Label { get; init; }

    /// <summary>True for a point that is larger than the others, and is labelled first.</summary>
    public bool? IsProminent { get; init; }

    /// <summary>True for a value above <see cref="ChartAxis.Max"/>. A triangle at the edge stands for it.</summary>
    public bool? IsClipped { get; init; }

    /// <summary>True for an incomplete or invalid result.</summary>
    public bool? IsHollow { get; init; }

    /// <summary>The lines of the tooltip, or null to show the values of all series.</summary>
    public IReadOnlyList<string>? Tooltip { get; init; }
}

public enum SeriesStyle
{
    Line,
    Points,
    ConnectedPoints,
    Band,
    Bars,
}

/// <summary>The colours of the style sheet, which has a light and a dark value for each.</summary>
public enum ChartColour
{
    Accent,
    Teal,
    Violet,
    Choice,
    Ink,
    Faint,
    Good,
    Bad,
    Unsure,
}
