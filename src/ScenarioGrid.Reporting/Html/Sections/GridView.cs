using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>A table of coloured squares: the configurations by two parameters, or the limits by case.</summary>
public sealed record GridView(
    string Title, string Caption, IReadOnlyList<string> Columns, IReadOnlyList<GridView.Row> Rows)
{
    private const int MaxRows = 5;
    private const int MaxColumns = 4;
    private const int MaxLimits = 2;

    public string RowTitle { get; private init; } = "";

    public string ColumnTitle { get; private init; } = "";

    /// <summary>Tabulates the configurations around the reported one. It needs two swept parameters.</summary>
    internal static GridView? FromConfigurations(PlottedSweep sweep)
    {
        if (sweep is not { Axes: [var down, var across, ..], Metrics.Count: > 0 })
        {
            return null;
        }

        var summary = sweep.Summary;
        var goal = summary.Objectives.FirstOrDefault(objective => objective.IsHigherBetter is not null);
        bool Decides(PlottedMetric plotted) => sweep.Compared.Any(c => plotted.Read(c).Mark == Verdict.Fail);
        var shown = sweep.Metrics.OrderByDescending(m => (m.Metric.Label == goal?.Label, Decides(m))).First();
        var columns = sweep.GetNeighbours(across, MaxColumns);
        Row CreateRow(ConfigurationSummary through)
        {
            var line = sweep.GetLine(through, across);
            var found = columns.Select(column => line.Find(c => c.Settings[across] == column.Settings[across]));
            return new Row(sweep.FormatValue(through, down), [.. found.Select(c => CreateSquare(sweep, shown, c))]);
        }

        Row[] rows = [.. sweep.GetNeighbours(down, MaxRows).Select(CreateRow).Reverse()];
        var count = rows.Sum(row => row.Squares.Count(square => square.Tooltip is not null));
        var others = Enumerable.Range(0, summary.Parameters.Count).Except([down, across])
            .Select(axis => SettingLabels.ToLowerCase(sweep.FormatSetting(sweep.Reported, axis))).ToList();
        var caption = $"{sweep.DescribeSample(count)}." + (others.Count == 0 ? "" : $" All have {Prose.List(others)}.");
        var lines = sweep.GetNeighbours(down, MaxRows).SelectMany(through => sweep.GetLine(through, across));
        var tabulated = lines.Where(c => columns.Exists(column => column.Settings[across] == c.Settings[across]));
        caption += PlottedSweep.ExplainChecks([.. tabulated], [shown]);
        return new GridView(shown.Title, caption, [.. columns.Select(c => sweep.FormatValue(c, across))], rows)
        {
            RowTitle = summary.Parameters[down].Label,
            ColumnTitle = summary.Parameters[across].Label,
        };
    }

    /// <summary>Tabulates the tightest limits that differ by case, worst case first. It needs such a limit.</summary>
    internal static GridView? FromCases(PlottedSweep sweep)
    {
        var byCase = sweep.Reported.LimitsByCase;
        var limits = sweep.Summary.TightestFirst
            .Where(limit => byCase[limit].DistinctBy(reading => reading.Value).Count() > 1).Take(MaxLimits).ToList();
        var readings = limits.SelectMany(limit => byCase[limit]).OrderBy(reading => reading.Slack);
        static string Name(Reading reading) => reading.StressCaseLabel ?? "Scenario";
        var cases = readings.Select(Name).Distinct().ToList();
        if (cases.Count < 2)
        {
            return null;
        }

        Square Read(int limit, string name)
        {
            var worst = byCase[limit].Where(reading => Name(reading) == name).MinBy(reading => reading.Slack);
            return new Square(worst is null ? "–" : ReadingText.Format(sweep.Summary.Limits[limit], worst));
        }

        var rows = cases.Take(MaxRows).Select(name => new Row(name, [.. limits.Select(limit => Read(limit, name))]));
        var caption = cases.Count > MaxRows ? $"The worst {MaxRows} of {cases.Count}." : "Worst first.";
        return new GridView("Stress cases", caption, [.. limits.Select(i => sweep.Summary.Limits[i].Label)], [.. rows]);
    }

    private static Square CreateSquare(PlottedSweep sweep, PlottedMetric shown, ConfigurationSummary? configuration)
    {
        if (configuration is null)
        {
            return new Square("–");
        }

        var verdict = PlottedSweep.GetVerdict(configuration);
        var otherBreaches = configuration.Limits.Count(reading => reading.Mark == Verdict.Fail) - 1;
        var remark = configuration.BindingLimit switch
        {
            null => "",
            { } limit when verdict == Verdict.Fail && sweep.Limits.Count > 1 =>
                sweep.GetShortName(sweep.Summary.Limits[limit]) + (otherBreaches > 0 ? $" +{otherBreaches}" : ""),
            _ when configuration.Reason == StatusReason.NotChecked => "not fully checked",
            _ => ReadingText.Describe(configuration.Reason),
        };
        var figure = ReadingText.FormatValue(shown.Metric, shown.Read(configuration) with { Mark = null });
        var value = new TextValue(figure, verdict) { IsTested = configuration == sweep.Reported };
        var tooltip = string.Join('\n', sweep.Describe(configuration));
        return new Square(value, $"{ReadingText.GetSymbol(verdict)} {remark}".Trim(), tooltip);
    }

    public sealed record Row(string Label, IReadOnlyList<Square> Squares);

    public sealed record Square(TextValue Value, string Remark = "", string? Tooltip = null);
}
