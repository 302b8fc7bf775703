namespace ScenarioGrid.Reporting.Charts;

/// <summary>
/// A drop-down list above a chart. Pickers with the same name and choices on different charts are synchronised.
/// </summary>
/// <param name="Name">The label, such as "Objective".</param>
/// <param name="Choices">The labels of the options.</param>
/// <param name="Picked">The index of the option that is selected initially.</param>
public sealed record Picker(string Name, IReadOnlyList<string> Choices, int Picked = 0);

/// <summary>The definition of a chart: an ECharts option that consists only of data and contains no script.</summary>
/// <remarks>
/// <para>
/// Anything that data cannot express is a marker, which is an object with one key that starts with "$". <c>$color</c>
/// names a theme colour, <c>$number</c> selects a number format, <c>$name</c> labels a point with the name of its cell,
/// <c>$cells</c> refers to rows of the <see cref="ChartData"/>, and <c>$tooltip</c> and <c>$render</c> name functions
/// in report.js. User text is always a string, so it cannot be mistaken for a marker.
/// </para>
/// <para>Numbers are in display units with six significant digits. Values that are not finite are null.</para>
/// </remarks>
public sealed record Chart
{
    /// <summary>The ID of the chart's element on the page.</summary>
    public required string Id { get; init; }

    /// <summary>The heading above the chart.</summary>
    public required string Title { get; init; }

    /// <summary>A description of the chart, which screen readers also use.</summary>
    public required string About { get; init; }

    /// <summary>The part of the ECharts option that does not depend on the pickers.</summary>
    public required object Option { get; init; }

    public IReadOnlyList<Picker> Pickers { get; init; } = [];

    /// <summary>
    /// The changes to <see cref="Option"/> for each selection in the pickers. The key "0|2" stands for option 0 of the
    /// first picker and option 2 of the second.
    /// </summary>
    public IReadOnlyDictionary<string, object> Patches { get; init; } = new Dictionary<string, object>();

    /// <summary>
    /// The layout of the table that shows the chart's numbers: "cells" for the rows of the <see cref="ChartData"/>,
    /// "columns" for the chart's series side by side, or "grid" for the squares of a heat map.
    /// </summary>
    public required string Table { get; init; }

    /// <summary>The column headings of the table view, if its layout is "columns".</summary>
    public IReadOnlyList<string> Head { get; init; } = [];

    /// <summary>Footnotes that explain omitted data and numbered marks.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Height in pixels.</summary>
    public int Height { get; init; } = 380;

    /// <summary>Width in pixels below which the chart scrolls sideways.</summary>
    public int WidthMin { get; init; } = 280;
}
