using System.Text.Json.Serialization;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>The data of a chart, from which report.js builds the options for ECharts.</summary>
/// <param name="Id">The name of the chart in the page, and of its saved image.</param>
/// <param name="Title">The heading.</param>
/// <param name="Caption">The line below the heading.</param>
/// <param name="Plots">The plots. If there are several, the reader selects one by its name.</param>
public sealed record Chart(string Id, string Title, string Caption, IReadOnlyList<Plot> Plots);

/// <summary>One view of a chart. Its numbers are in base units.</summary>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "type")]
[JsonDerivedType(typeof(CartesianPlot), "cartesian")]
[JsonDerivedType(typeof(ParallelPlot), "parallel")]
[JsonDerivedType(typeof(SpreadPlot), "spread")]
[JsonDerivedType(typeof(FlowPlot), "flow")]
public abstract record Plot
{
    public string Name { get; init; } = "";
}

/// <summary>Series on a horizontal and a vertical axis.</summary>
public sealed record CartesianPlot(ChartAxis X, ChartAxis Y, IReadOnlyList<ChartSeries> Series) : Plot
{
    /// <summary>Vertical lines, such as the onsets of shocks.</summary>
    public IReadOnlyList<AxisMark> Marks { get; init; } = [];

    /// <summary>Shaded ranges of the horizontal axis.</summary>
    public IReadOnlyList<AxisRange> Ranges { get; init; } = [];

    public bool HasLegend { get; init; }
}

/// <summary>Parallel coordinates, with one line per configuration.</summary>
internal sealed record ParallelPlot(IReadOnlyList<ChartAxis> Axes, IReadOnlyList<ParallelLine> Lines) : Plot;

internal sealed record ParallelLine(double[] Values, ChartColour Colour, bool IsChosen, string[] Tooltip);

/// <summary>The losses of instances as bars, linked to the attacked instance on which they depend.</summary>
internal sealed record SpreadPlot(SpreadLoss? Source, IReadOnlyList<SpreadLoss> Losses) : Plot;

internal sealed record SpreadLoss(string Name, string Type, double? Before, double After, string Text)
{
    public string? Chain { get; init; }

    public bool DependsOnSource { get; init; }
}

/// <summary>The flow of a theft from its source to the thief, and on to a venue and at most one lender.</summary>
internal sealed record FlowPlot(
    FlowNode Source, FlowNode Thief, FlowNode Venue, FlowEdge Theft, FlowEdge Sale, IReadOnlyList<FlowBranch> Pools)
    : Plot
{
    public FlowNode? Lender { get; init; }

    public FlowEdge? Loan { get; init; }

    public FlowEdge? Liquidation { get; init; }
}

internal sealed record FlowNode(string Name, string Text = "", bool IsLoser = false);

internal sealed record FlowEdge(double Dollars, string Text = "");

internal sealed record FlowBranch(FlowNode Node, double Share);
