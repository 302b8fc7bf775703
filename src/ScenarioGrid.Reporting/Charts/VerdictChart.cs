using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Charts;

/// <summary>How many designs pass, are undecided or fail at each level of a setting.</summary>
public static class VerdictChart
{
    private static readonly (Verdict Verdict, string Color)[] Parted =
        [(Verdict.Pass, "good"), (Verdict.Undecided, "unsure"), (Verdict.Fail, "bad")];

    /// <summary>Packages, and today, that are drawn.</summary>
    private const int NamedMax = 20;

    /// <summary>The chart; null without thresholds or with one design only. Where every setting has many levels, all
    /// designs are one bar.</summary>
    public static Chart? Of(ReportData data, ChartData cells)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(cells);
        if (data.Campaign.Limits.Count == 0 || data.Cells.Count < 2)
        {
            return null;
        }

        var settings = cells.Settings.Index().Where(s => s.Item.Labels is not null)
            .Where(s => data.Axes[s.Index].IsSwept)
            .Select(s => (Axis: s.Index, s.Item.Name, Labels: Swept(data, s.Index, s.Item.Labels!))).ToList();
        if (settings.Count == 0)
        {
            settings.Add((-1, "all", ["all designs"]));
        }

        var axis = Parts.CategoryAxis(null, [], isUpright: true);
        axis["inverse"] = true;
        return new Chart
        {
            Id = "verdicts",
            Title = "Which designs keep the limits",
            About = "Designs that pass, are undecided or fail, at each level of a setting"
                + (data.Named.Count > 0 ? $"; below them {data.NamedWords}." : "."),
            Option = new
            {
                animation = false,
                textStyle = Parts.TextStyle,
                tooltip = Parts.TooltipOf("category", "axis"),
                legend = Parts.Legend([.. Parted.Select(p => ReportData.Words(p.Verdict))]),
                grid = Parts.Grid(top: 36),
                xAxis = Parts.ValueAxis("designs", scale: false, isLower: true),
                yAxis = axis,
                series = Parted.Select(p => new
                {
                    type = "bar", stack = "designs", name = ReportData.Words(p.Verdict), barMaxWidth = 20,
                    itemStyle = new { color = Parts.Color(p.Color), borderColor = Parts.Color("panel") },
                }).ToArray(),
            },
            Pickers = [new Picker("Setting", [.. settings.Select(s => Parts.Short(s.Name))])],
            Patches = settings.Select((s, i) => (Key: $"{i}", Patch: Patch(data, s.Axis, s.Labels)))
                .ToDictionary(p => p.Key, p => p.Patch),
            Table = "columns",
            Head = ["level", .. Parted.Select(p => ReportData.Words(p.Verdict))],
            Height = 110 + 28 * (settings.Max(s => s.Labels.Count) + Named(data).Count()),
        };
    }

    /// <summary>Levels that cells of the sweep have.</summary>
    private static IReadOnlyList<string> Swept(ReportData data, int axis, IReadOnlyList<string> labels)
    {
        var swept = data.Cells.Where(c => c.IsSwept).Select(c => data.Label(axis, c.Settings[axis])).ToHashSet();
        return [.. labels.Where(swept.Contains)];
    }

    /// <summary>Cells that have a bar of their own.</summary>
    private static IEnumerable<(string Name, Verdict Verdict)> Named(ReportData data) =>
        data.Named.Take(NamedMax).Select(c => (data.Campaign.GetCellName(c.Index)!, c.Verdict));

    private static object Patch(ReportData data, int axis, IReadOnlyList<string> levels)
    {
        var counts = data.Cells.Where(c => c.IsSwept || axis < 0)
            .Select(c => (axis < 0 ? levels[0] : data.Label(axis, c.Settings[axis]), c.Verdict))
            .Concat(Named(data)).GroupBy(c => c).ToDictionary(g => g.Key, g => g.Count());
        string[] labels = [.. levels, .. Named(data).Select(n => n.Name)];
        return new
        {
            yAxis = new { data = labels },
            series = Parted.Select(p => new
            {
                data = labels.Select(l => counts.GetValueOrDefault((l, p.Verdict))).ToArray(),
            }).ToArray(),
        };
    }
}
