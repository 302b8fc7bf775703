using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>A bar chart of the configurations that pass, are undecided or fail at each level of a parameter.</summary>
internal static class VerdictChart
{
    private static readonly (Verdict Verdict, string Color)[] VerdictColours =
        [(Verdict.Pass, "good"), (Verdict.Undecided, "unsure"), (Verdict.Fail, "bad")];

    /// <summary>Maximum number of separate bars for the current configuration and the presets.</summary>
    private const int MaxNamedCells = 20;

    /// <summary>Takes the place of an axis index when all cells form one bar.</summary>
    private const int NoAxis = -1;

    /// <summary>
    /// Creates the chart. Returns null without limits or with only one cell. If every parameter has too many levels,
    /// all cells form one bar.
    /// </summary>
    public static Chart? Create(ReportData data, ChartData cells)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cells);
        if (data.Campaign.Limits.Count == 0 || data.Cells.Count < 2)
        {
            return null;
        }

        var swept = cells.Settings.Index().Where(s => s.Item.Labels is not null && data.Axes[s.Index].IsSwept);
        var settings = swept
            .Select(s => (Axis: s.Index, s.Item.Name, Labels: GetSweptLabels(data, s.Index, s.Item.Labels!)))
            .ToList();
        if (settings.Count == 0)
        {
            settings.Add((NoAxis, "all", ["all configurations"]));
        }

        var axis = ChartOptions.CategoryAxis(null, [], isVertical: true);
        axis["inverse"] = true;
        return new Chart
        {
            Id = "verdicts",
            Title = "Configurations that meet the limits",
            About = "Number of configurations that pass, are undecided or fail at each level of a parameter."
                + (data.NamedCells.Count > 0 ? $" Separate bars show {data.NamedCellsPhrase}." : ""),
            Option = new
            {
                animation = false,
                textStyle = ChartOptions.TextStyle,
                tooltip = ChartOptions.CreateTooltip("category", "axis"),
                legend = ChartOptions.Legend([.. VerdictColours.Select(p => ReportData.FormatVerdict(p.Verdict))]),
                grid = ChartOptions.Grid(top: 36),
                xAxis = ChartOptions.ValueAxis("configurations", scale: false, isHorizontal: true),
                yAxis = axis,
                series = VerdictColours.Select(p => new
                {
                    type = "bar", stack = "verdicts", name = ReportData.FormatVerdict(p.Verdict), barMaxWidth = 20,
                    itemStyle = new { color = ChartOptions.Color(p.Color), borderColor = ChartOptions.Color("panel") },
                }).ToArray(),
            },
            Pickers = [new Picker("Setting", [.. settings.Select(s => ChartOptions.Shorten(s.Name))])],
            Patches = settings.Select((s, i) => (Key: $"{i}", Patch: Patch(data, s.Axis, s.Labels)))
                .ToDictionary(p => p.Key, p => p.Patch),
            Table = "columns",
            Head = ["level", .. VerdictColours.Select(p => ReportData.FormatVerdict(p.Verdict))],
            Height = 110 + 28 * (settings.Max(s => s.Labels.Count) + GetNamedBars(data).Count()),
        };
    }

    /// <summary>Returns the levels that occur in the sweep.</summary>
    private static IReadOnlyList<string> GetSweptLabels(ReportData data, int axis, IReadOnlyList<string> labels)
    {
        var swept = data.Cells.Where(c => c.IsSwept).Select(c => data.Label(axis, c.Settings[axis])).ToHashSet();
        return [.. labels.Where(swept.Contains)];
    }

    /// <summary>Returns the bars of the current configuration and the presets.</summary>
    private static IEnumerable<(string Name, Verdict Verdict)> GetNamedBars(ReportData data) =>
        data.NamedCells.Take(MaxNamedCells).Select(c => (data.Campaign.GetCellName(c.Index)!, c.Verdict));

    private static object Patch(ReportData data, int axis, IReadOnlyList<string> levels)
    {
        var verdicts = data.Cells.Where(c => c.IsSwept || axis == NoAxis)
            .Select(c => (axis == NoAxis ? levels[0] : data.Label(axis, c.Settings[axis]), c.Verdict));
        var counts = verdicts.Concat(GetNamedBars(data)).CountBy(verdict => verdict).ToDictionary();
        string[] labels = [.. levels, .. GetNamedBars(data).Select(n => n.Name)];
        return new
        {
            yAxis = new { data = labels },
            series = VerdictColours.Select(p => new
            {
                data = labels.Select(l => counts.GetValueOrDefault((l, p.Verdict))).ToArray(),
            }).ToArray(),
        };
    }
}
