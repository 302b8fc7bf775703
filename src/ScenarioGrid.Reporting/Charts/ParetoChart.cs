using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A scatter chart of the cells over two objectives, which highlights the Pareto frontier.</summary>
internal static class ParetoChart
{
    private const string Crosses =
        " Crosses are 95 % confidence intervals. A dashed arm means that the paths give no bound on that side.";

    /// <summary>Maximum number of frontier cells for which confidence intervals are drawn, as crosses.</summary>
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

        var withCrosses = cells.Rows.Count(row => row[ChartData.StandingColumn] is 1 or 2) <= MaxCrosses;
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
            About = "Each point is a cell, plotted by its base-case estimates of two objectives. Frontier cells are"
                + " highlighted, dominated cells are faint and the chosen cell is a diamond."
                + (data.NamedCells.Count > 0 ? $" Rings mark {data.NamedCellsPhrase}." : "")
                + (withCrosses ? Crosses : ""),
            Option = CreateOption(data, withCrosses),
            Pickers = [new Picker("X axis", names), new Picker("Y axis", names, Picked: 1)],
            Patches = patches,
            Table = "cells",
            Notes = cells.Omitted is null ? [] : [cells.Omitted],
            Height = 440,
        };
    }

    private static object CreateOption(ReportData data, bool withCrosses) => new
    {
        animation = false,
        textStyle = ChartOptions.TextStyle,
        tooltip = ChartOptions.CreateTooltip("cell"),
        legend = ChartOptions.Legend("dominated", "frontier", data.ChoiceName),
        grid = ChartOptions.Grid(top: 40),
        xAxis = ChartOptions.ValueAxis(null, isHorizontal: true),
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
            Points("dominated", dataset: 0, "circle", size: 7, ChartOptions.Color("faint"), opacity: 0.55),
            Points("frontier", dataset: 1, "circle", size: 10, ChartOptions.Color("accent"), opacity: 0.95),
            Points(data.ChoiceName, dataset: 2, "diamond", size: 20, ChartOptions.Color("choice"), opacity: 1),
            ChartOptions.NamedPoints(dataset: 3),
            withCrosses ? Cross(dataset: 1, "accent") : null,
            withCrosses ? Cross(dataset: 2, "choice") : null,
        }.Where(s => s is not null).ToArray(),
    };

    private static object Patch(ReportData data, ChartData cells, int x, int y, bool withCrosses)
    {
        var xColumn = cells.GetObjectiveColumn(x);
        var yColumn = cells.GetObjectiveColumn(y);
        object points = new { encode = new { x = xColumn, y = yColumn } };
        object crosses = new { encode = new { x = WithBounds(xColumn), y = WithBounds(yColumn) } };
        return new
        {
            xAxis = Axis(data, cells, x),
            yAxis = Axis(data, cells, y),

            // There is one entry for each series of the option.
            series = withCrosses
                ? new[] { points, points, points, points, crosses, crosses }
                : [points, points, points, points],
        };
    }

    /// <summary>
    /// Creates the axis of an objective. It is logarithmic if the estimates are positive and span more than two orders
    /// of magnitude. Intervals are clipped at its lower end.
    /// </summary>
    private static object Axis(ReportData data, ChartData cells, int objective)
    {
        var columnIndex = cells.GetObjectiveColumn(objective);
        double[] values = [.. cells.Rows.Select(r => r[columnIndex]).OfType<double>().DefaultIfEmpty(0)];
        var isLog = values.Min() > 0 && values.Max() > LogRatio * values.Min();
        var column = cells.Objectives[objective];
        var direction = column.IsMaximised ? "  \u2191 better" : "  \u2193 better";
        return new
        {
            name = data.ObjectiveUnits[objective].Label(ChartOptions.Shorten(column.Name))
                + (isLog ? ", log scale" : "")
                + (data.Campaign.Objectives[objective].IsReportOnly ? "" : direction),
            type = isLog ? "log" : "value",
            min = isLog ? ChartOptions.PowerBelow(values.Min()) : (double?)null,
        };
    }

    /// <summary>Returns the column of an estimate, followed by the columns of its confidence bounds.</summary>
    private static int[] WithBounds(int column) => [column, column + 1, column + 2];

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
        itemStyle = new
        {
            color, opacity, borderColor = ChartOptions.Color("panel"), borderWidth = dataset == 0 ? 0 : 1,
        },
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
