using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A scatter chart of the cells over two objectives, which highlights the Pareto frontier.</summary>
internal static class ParetoChart
{
    /// <summary>Maximum number of frontier cells for which confidence intervals are drawn.</summary>
    private const int MaxCrosses = 60;

    /// <summary>Ratio of the largest to the smallest value above which an axis is logarithmic.</summary>
    private const double LogRatio = 100;

    /// <summary>Creates the chart. Returns null if there are fewer than two cells or two objectives.</summary>
    public static Chart? Create(ReportData data, ChartData cells)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cells);
        if (cells.Objectives.Count < 2 || cells.Rows.Count < 2)
        {
            return null;
        }

        var withCrosses = cells.Rows.Count(r => r[1] > 0) <= MaxCrosses;
        var names = cells.Objectives.Select(o => ChartOptions.Shorten(o.Name)).ToList();
        var patches = new Dictionary<string, object>();
        foreach (var x in Enumerable.Range(0, names.Count))
        {
            foreach (var y in Enumerable.Range(0, names.Count).Where(y => y != x))
            {
                patches[$"{x}|{y}"] = Patch(data, cells, x, y, withCrosses);
            }
        }

        return new Chart
        {
            Id = "pareto",
            Title = "Frontier",
            About = "Each point is a cell, plotted by its estimates of two objectives. Frontier cells are"
                + " highlighted, dominated cells are faint and the chosen cell is a diamond."
                + (data.NamedCells.Count > 0 ? $" Rings: {data.NamedCellsLabel}." : "")
                + (withCrosses ? " Crosses are 95 % confidence intervals." : ""),
            Option = Base(data, withCrosses),
            Pickers = [new Picker("X axis", names), new Picker("Y axis", names, 1)],
            Patches = patches,
            Table = "cells",
            Notes = cells.Omitted is null ? [] : [cells.Omitted],
            Height = 440,
        };
    }

    private static object Base(ReportData data, bool withCrosses) => new
    {
        animation = false,
        textStyle = ChartOptions.TextStyle,
        tooltip = ChartOptions.CreateTooltip("cell"),
        legend = ChartOptions.Legend("dominated", "frontier", data.ChoiceName),
        grid = ChartOptions.Grid(top: 40),
        xAxis = ChartOptions.ValueAxis(null, isLower: true),
        yAxis = ChartOptions.ValueAxis(null),
        dataset = new object[]
        {
            new { source = ChartOptions.Rows("dominated"), sourceHeader = false },
            new { source = ChartOptions.Rows("frontier"), sourceHeader = false },
            new { source = ChartOptions.Rows("recommended"), sourceHeader = false },
            new { source = ChartOptions.Rows("named"), sourceHeader = false },
        },
        series = new object?[]
        {
            Points("dominated", 0, "circle", 7, ChartOptions.Color("faint"), 0.55),
            Points("frontier", 1, "circle", 10, ChartOptions.Color("accent"), 0.95),
            Points(data.ChoiceName, 2, "diamond", 20, ChartOptions.Color("choice"), 1),
            ChartOptions.NamedPoints(3),
            withCrosses ? Cross(1, "accent") : null,
            withCrosses ? Cross(2, "choice") : null,
        }.Where(s => s is not null).ToArray(),
    };

    private static object Patch(ReportData data, ChartData cells, int x, int y, bool withCrosses)
    {
        object Points() => new { encode = new { x = cells.GetObjectiveColumn(x), y = cells.GetObjectiveColumn(y) } };
        object Cross() => new
        {
            encode = new { x = Triple(cells.GetObjectiveColumn(x)), y = Triple(cells.GetObjectiveColumn(y)) },
        };
        return new
        {
            xAxis = Axis(data, cells, x),
            yAxis = Axis(data, cells, y),
            series = withCrosses
                ? new[] { Points(), Points(), Points(), Points(), Cross(), Cross() }
                : [Points(), Points(), Points(), Points()],
        };
    }

    /// <summary>
    /// Creates the axis of an objective. It is logarithmic if the estimates are positive and span more than two orders
    /// of magnitude. Intervals are clipped at its lower end.
    /// </summary>
    private static object Axis(ReportData data, ChartData cells, int objective)
    {
        var at = cells.GetObjectiveColumn(objective);
        double[] values = [.. cells.Rows.Select(r => r[at]).OfType<double>().DefaultIfEmpty(0)];
        var isLog = values.Min() > 0 && values.Max() > LogRatio * values.Min();
        var column = cells.Objectives[objective];
        return new
        {
            name = data.ObjectiveUnits[objective].Label(ChartOptions.Shorten(column.Name)) + (isLog ? ", log scale" : "")
                + (column.IsMaximised ? "  \u2191 better" : "  \u2193 better"),
            type = isLog ? "log" : "value",
            min = isLog ? ChartOptions.PowerBelow(values.Min()) : (double?)null,
        };
    }

    private static int[] Triple(int first) => [first, first + 1, first + 2];

    private static object Points(string name, int dataset, string symbol, int size, object color, double opacity) => new
    {
        type = "scatter",
        name,
        datasetIndex = dataset,
        cells = true,
        progressive = 0,
        symbol,
        symbolSize = size,
        z = 3 + dataset,
        itemStyle = new { color, opacity, borderColor = ChartOptions.Color("panel"), borderWidth = dataset == 0 ? 0 : 1 },
        emphasis = new
        {
            scale = 1.5,
            itemStyle = new { color = ChartOptions.Color("lit"), opacity = 1, borderColor = ChartOptions.Color("ink") },
        },
    };

    private static object Cross(int dataset, string color) => new
    {
        type = "custom",
        datasetIndex = dataset,
        renderItem = ChartOptions.Render("cross"),
        itemStyle = new { color = ChartOptions.Color(color), opacity = 0.45 },
        silent = true,
        tooltip = new { show = false },
        z = 2,
    };
}
