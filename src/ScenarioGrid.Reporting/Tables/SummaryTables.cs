using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The tables that render a <see cref="RunSummary"/>.</summary>
public static class SummaryTables
{
    internal const int MaxConfigurations = 25;

    /// <summary>The number of rows up to which the table grows in order to hold a whole region.</summary>
    private const int MaxRegionRows = 50;

    /// <summary>Returns the table of the first screen, with intervals as text.</summary>
    public static TextBlock Limits(SummaryScreen screen)
    {
        var table = new TableBuilder<MetricRow>(screen.Rows);
        table.AddText("Measure", row => row.Metric.Label);
        table.AddText("Goal", row => ReadingText.GetLabel(row.Metric.Goal));
        foreach (var (column, heading) in screen.Headings.Index())
        {
            table.Add(new(heading, IsNumeric: true), row => ReadingText.Format(row.Metric, row.Readings[column]));
        }

        table.AddFigures("Your limit", row => row.Metric.FormatLimit());
        table.AddFigures("Share of limit", row => row.Used);
        table.AddFigures("95% interval", row => row.Metric.FormatInterval(row.Reported));
        table.AddText("Worst case", row => row.Case);
        return new TextBlock("limits", "Limits and objectives", table.Build(), []);
    }

    /// <summary>Returns the compared configurations, the presets, the frontier, the region and the nearest to passing.
    /// </summary>
    public static TextBlock Configurations(RunSummary summary)
    {
        var roles = summary.Columns.ToDictionary(column => column.Cell, column => ReadingText.GetLabel(column.Role));
        var region = summary.Counts.Total > MaxConfigurations ? summary.Grid?.Region : null;
        bool IsInRegion(ConfigurationSummary c) => c.Cell < summary.Grid?.Cells && region?.Contains(c.Settings) == true;
        var hasGoal = summary.Objectives.Any(objective => objective.IsHigherBetter is not null);

        var byRole = summary.Configurations.Where(c => c.Error is null && summary.Counts.Total > 1)
            .OrderByDescending(c => (roles.ContainsKey(c.Cell), c.Name is not null, hasGoal && c.OnFrontier == true));
        var ranked = byRole.ThenByDescending(c => (IsInRegion(c), c.OnFrontier))
            .ThenByDescending(c => c.BindingLimit is { } limit ? c.Limits[limit].Slack : default).ToList();
        var count = Math.Clamp(ranked.FindLastIndex(IsInRegion) + 1, MaxConfigurations, MaxRegionRows);
        var shown = ranked.Take(count).OrderBy(c => c.Cell).ToList();
        var table = new TableBuilder<ConfigurationSummary>(shown);
        table.AddText("Configuration", c => $"{c.Cell} {roles.GetValueOrDefault(c.Cell) ?? c.Name}".TrimEnd());
        foreach (var (axis, parameter) in summary.Parameters.Index())
        {
            table.AddFigures(parameter.Label, c => parameter.Format(c.Settings[axis]));
        }

        foreach (var index in summary.TightestFirst)
        {
            var limit = summary.Limits[index];
            table.Add(new(limit.Label, IsNumeric: true), c => ReadingText.Format(limit, c.SweptLimits[index]));
        }

        foreach (var (index, objective) in summary.Objectives.Index())
        {
            table.AddFigures(
                $"Objective: {objective.Label}", c => ReadingText.FormatValue(objective, c.Objectives[index]));
        }

        table.Add(new TextColumn("Status"), c => VerdictWords.FromReason(c.Reason).ToTextValue());
        table.AddText("In the region", c => IsInRegion(c) ? "yes" : "");
        table.AddText("Worse in a check", c => DescribeChecks(summary, c));
        var title = FormattableString.Invariant($"Configurations ({shown.Count} of {summary.Counts.Total})");
        var notes = shown.Count > 0 && summary.Limits.Count > 0 ? ListNotes(summary, shown.Count(IsInRegion)) : [];
        return new TextBlock("configurations", title, table.Build(c => c.Cell), [.. notes]);
    }

    /// <summary>Returns the number of configurations with each status. The numbers add up to the total.</summary>
    public static LabelledRow CountByStatus(RunSummary summary)
    {
        static TextValue Format(string label, long count) => FormattableString.Invariant($"{label}: {count:N0}");
        var counts = summary.Counts;
        var others = counts.Total - counts.Passing - counts.NotChecked - counts.Open - counts.Failing;
        TextValue[] items =
        [
            Format("Pass", counts.Passing), Format("Hold so far", counts.NotChecked),
            Format("Open", counts.Open), Format("Fail", counts.Failing),
        ];
        return new LabelledRow("Counts", others > 0 ? [.. items, Format("Other", others)] : items);
    }

    /// <summary>Returns each limit in each case, for today's and the reported configuration.</summary>
    public static TextBlock Cases(RunSummary summary)
    {
        var columns = summary.Columns.Where(column => column.Configuration.LimitsByCase.Count > 0).ToList();
        var rows = from limit in summary.TightestFirst
                   from column in columns
                   from reading in column.Configuration.LimitsByCase[limit]
                   select (Limit: limit, Case: ReadingText.NameCase(reading));
        TextValue Format(ComparedColumn column, int limit, string name)
        {
            var readings = column.Configuration.LimitsByCase[limit].Where(r => ReadingText.NameCase(r) == name);
            return readings.MinBy(r => r.Slack) is { } worst ? ReadingText.Format(summary.Limits[limit], worst) : "";
        }

        var table = new TableBuilder<(int Limit, string Case)>(rows.Distinct());
        table.AddText("Measure", row => summary.Limits[row.Limit].Label);
        table.AddText("Case", row => row.Case);
        foreach (var column in columns)
        {
            table.Add(
                new(ReadingText.GetLabel(column.Role), IsNumeric: true), row => Format(column, row.Limit, row.Case));
        }

        return new TextBlock("cases", "Limits by case", table.Build(), []);
    }

    /// <summary>Returns every finding in full.</summary>
    public static TextBlock Findings(RunSummary summary)
    {
        var notes = summary.Findings.Select(finding =>
            new TextNote(summary.GetLabel(finding.Topic), finding.ToString()) { Command = finding.Command });
        return new TextBlock("findings", "Findings", [], [.. notes.Distinct()]);
    }

    private static IEnumerable<TextNote> ListNotes(RunSummary summary, int rowsInRegion)
    {
        var counts = CountByStatus(summary);
        yield return new TextNote(counts.Label, string.Join(' ', counts.Items.Select(count => $"{count.Text}.")));
        if (rowsInRegion > 0 && summary.Grid?.Region is { } region)
        {
            var share = FormattableString.Invariant($"{rowsInRegion} of the region's {region.Cells:N0}");
            yield return new TextNote(
                "Rows", $"The table has {share} configurations. Others are compared, named or close to the best.");
        }

        foreach (var finding in summary.Findings.Where(own => own.Code is FindingCode.Chosen or FindingCode.HoldsSoFar))
        {
            var label = finding.Code == FindingCode.Chosen ? "Choice" : "Not checked";
            yield return new TextNote(label, finding.ToString()) { Command = finding.Command };
        }
    }

    /// <summary>Lists the figures of a configuration that are worse under conditions that not all others faced.
    /// </summary>
    private static string DescribeChecks(RunSummary summary, ConfigurationSummary configuration)
    {
        string Format(int index, Reading reading) => ReadingText.Format(summary.Limits[index], reading).Text;
        var limits = configuration.Limits;
        var worse = summary.TightestFirst.Where(
            i => !limits[i].IsFromSweep && Format(i, limits[i]) != Format(i, configuration.SweptLimits[i]));
        var checks = worse.GroupBy(
            i => ReadingText.NameCase(limits[i]), i => $"{summary.Limits[i].ShortLabel} {Format(i, limits[i])}");
        return string.Join("; ", checks.Select(check => $"{check.Key}: {string.Join(", ", check)}"));
    }
}
