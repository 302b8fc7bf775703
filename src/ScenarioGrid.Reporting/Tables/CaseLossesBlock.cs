using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The mean loss of each instance in each named case, also as a share of what the instance secures.</summary>
internal static class CaseLossesBlock
{
    /// <summary>The number of columns of figures. They are the cases or the instances, whichever are fewer.</summary>
    /// <remarks>The calm case comes first, and does not count.</remarks>
    private const int MaxColumns = 6;

    public static TextBlock Create(RunSummary summary)
    {
        var tables = summary.Columns.Select(column => CreateTable(summary, column)).OfType<TextTable>().ToList();
        var calm = summary.CalmCase is { } name ? $" The case {name} has no shock or attack." : "";
        var note = new TextNote(
            "Mean losses",
            "In brackets is the share of the value or the loans that the instance secures. The largest share is first. "
            + "Losses within one case can overlap, so do not add them." + calm);
        return new TextBlock("losses", "Losses by instance and case", tables, tables.Count == 0 ? [] : [note]);
    }

    private static TextTable? CreateTable(RunSummary summary, ComparedColumn column)
    {
        var losses = summary.LossesByCase.Concat(summary.CalmLosses).Where(loss => loss.Cell == column.Cell)
            .OrderByDescending(loss => loss.Share).ToList();
        List<string> instances = [.. losses.Select(Name).Distinct()];
        List<string> cases = [.. losses.Select(loss => loss.Case).Where(name => name != summary.CalmCase).Distinct()];
        string[] calm = summary.CalmCase is { } calmCase ? [calmCase] : [];
        var known = losses.DistinctBy(loss => (Name(loss), loss.Case)).ToDictionary(loss => (Name(loss), loss.Case));
        var hasCaseColumns = cases.Count <= Math.Max(MaxColumns, instances.Count);
        var (rows, columns) = hasCaseColumns ? (instances, cases) : ([.. calm, .. cases], instances);
        string Read(string row, string heading) =>
            Format(known.GetValueOrDefault(hasCaseColumns ? (row, heading) : (heading, row)));

        var role = ReadingText.GetLabel(column.Role);
        List<string> shown = [.. hasCaseColumns ? calm : [], .. columns.Take(MaxColumns)];
        var caption = columns.Count > MaxColumns ? $"{role}: the worst {MaxColumns} of {columns.Count} columns" : role;
        var values = rows.Select(row => shown.Select(heading => Read(row, heading)).Prepend(row).ToArray());
        var first = hasCaseColumns ? "Loss" : "Case";
        return losses.Count == 0 ? null : new TextTable(caption, [first, .. shown], values);
    }

    private static string Name(LossByInstance loss) => $"{loss.Instance}: {loss.Type}";

    private static string Format(LossByInstance? loss)
    {
        var dollars = (loss is { IsPartial: true } ? "≥" : "") + Figures.FormatDollars(loss?.Mean ?? 0);
        return loss?.Share is null ? dollars : $"{dollars} ({ReadingText.FormatShare(loss)})";
    }
}
