using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>
/// A parallel coordinates chart, which draws each cell as a line through its settings and objectives.
/// </summary>
internal static class ParallelChart
{
    /// <summary>Horizontal space per axis, in pixels.</summary>
    private const int AxisWidth = 128;

    /// <summary>Maximum number of characters in one line of an axis name.</summary>
    private const int MaxNameLength = 20;

    /// <summary>Creates the chart. Returns null if there are fewer than two cells or two columns.</summary>
    public static Chart? Create(ReportData data, ChartData cells)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cells);
        var columns = cells.Settings.Count + cells.Objectives.Count;
        if (columns < 2 || cells.Rows.Count < 2)
        {
            return null;
        }

        var settingAxes = cells.Settings.Select(
    (s, i) => Axis(cells, ChartData.FirstSettingColumn + i, s.Name, s.Unit, s.Labels, isSetting: true));
        var objectiveAxes = cells.Objectives.Select(
            (o, i) => Axis(cells, cells.GetObjectiveColumn(i), o.Name, o.Unit, labels: null, isSetting: false));
        string[] legend = ["dominated", "frontier", data.ChoiceName, data.NamedCellsLabel];
        return new Chart
        {
            Id = "parallel",
            Title = "Settings and outcomes together",
            About = "Each line is a cell: its settings on the left axes, the estimates of its objectives on the right."
                + " Hover over a line, a point of the frontier chart or a table row to highlight that cell"
                + " everywhere." + (data.NamedCells.Count > 0 ? $" Dashed lines show {data.NamedCellsPhrase}." : ""),
            Option = new
            {
                animation = false,
                textStyle = ChartOptions.TextStyle,
                tooltip = ChartOptions.CreateTooltip("cell"),
                legend = ChartOptions.Legend([.. legend.Where(name => name.Length > 0)]),
                parallel = new { left = 70, right = 70, top = 92, bottom = 16 },
                parallelAxis = settingAxes.Concat(objectiveAxes).ToArray(),
                series = new object?[]
                {
                    Lines("dominated", "dominated", ChartOptions.Color("faint"), width: 1, opacity: 0.35),
                    Lines("frontier", "frontier", ChartOptions.Color("accent"), width: 1.6, opacity: 0.8),
                    Lines("recommended", data.ChoiceName, ChartOptions.Color("choice"), width: 3.5, opacity: 1),
                    data.NamedCells.Count > 0 ? DashedLines(data.NamedCellsLabel) : null,
                }.Where(s => s is not null).ToArray(),
            },
            Table = "cells",
            Notes = cells.Omitted is null ? [] : [cells.Omitted],
            Height = 400,
            WidthMin = 140 + AxisWidth * (columns - 1),
        };
    }

    private static Dictionary<string, object?> Axis(
        ChartData cells, int column, string name, string unit, IReadOnlyList<string>? labels, bool isSetting)
    {
        var axis = labels is null ? ChartOptions.ValueAxis(null) : ChartOptions.CategoryAxis(null, labels);
        axis["dim"] = column;
        axis["name"] = FormatAxisName(name, unit);
        axis["nameLocation"] = "end";
        axis["nameGap"] = 12;
        axis["nameTextStyle"] = new
        {
            color = ChartOptions.Color(isSetting ? "muted" : "ink"), fontSize = 11, lineHeight = 14,
        };
        axis["nameTruncate"] = null;
        axis["boundaryGap"] = labels is { Count: 1 };
        axis["axisLine"] = new { lineStyle = new { color = ChartOptions.Color("line") } };
        axis["axisLabel"] = new
        {
            color = ChartOptions.Color("ink"), fontSize = 11, hideOverlap = true,
            width = AxisWidth - 50, overflow = "truncate",
            textBorderColor = ChartOptions.Color("panel"), textBorderWidth = 3,
            formatter = labels is null ? ChartOptions.Number : null,
        };
        axis["z"] = 6;
        if (labels is null)
        {
            // ECharts scales a parallel axis to only one of the series, so the range is set explicitly.
            double[] values = [.. cells.Rows.Select(r => r[column]).OfType<double>().DefaultIfEmpty(0)];
            var scale = ChartOptions.ChooseScale(values.Min(), values.Max());
            axis["min"] = scale.Low;
            axis["max"] = scale.High;
            axis["interval"] = scale.Step;
        }

        return axis;
    }

    /// <summary>
    /// Puts the instance, the parameter and the unit on separate lines, so that adjacent names do not overlap.
    /// </summary>
    private static string FormatAxisName(string name, string unit)
    {
        var dot = name.IndexOf('.', StringComparison.Ordinal);
        var parts = dot > 0 ? new[] { name[..dot], name[(dot + 1)..] } : [name];
        var lines = parts.Select(p => p.Length > MaxNameLength ? p[..(MaxNameLength - 1)] + "\u2026" : p);
        return string.Join('\n', lines) + (unit.Length > 0 ? $"\n({unit})" : "\n ");
    }

    private static object DashedLines(string name) => new
    {
        type = "parallel",
        name,
        data = ChartOptions.Rows("named"),
        smooth = false,
        silent = true,
        z = 5,
        lineStyle = new { color = ChartOptions.Color("ink"), width = 1.5, type = "dashed", opacity = 1 },
        itemStyle = new { color = ChartOptions.Color("ink") },
    };

    private static object Lines(string standing, string name, object color, double width, double opacity) => new
    {
        type = "parallel",
        name,
        progressive = 0,
        cells = true,
        data = ChartOptions.Rows(standing),
        smooth = false,
        lineStyle = new { color, width, opacity },
        itemStyle = new { color },
        inactiveOpacity = 0.05,
        activeOpacity = 1,
        emphasis = new { lineStyle = new { color = ChartOptions.Color("lit"), width = 3, opacity = 1 } },
    };
}
