using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the output of <c>explain</c>.</summary>
internal static partial class ExplanationPrinter
{
    private const int LabelWidth = 15;

    /// <summary>Prints all of an explanation as JSON.</summary>
    public static void PrintJson(this Explanation page) => JsonOutput.Print(json => Write(page, json));

    /// <summary>Prints the names of the kinds by family, and examples of the other subjects.</summary>
    public static void PrintShortIndex(this Explanation index, Terminal terminal)
    {
        var tables = index.Tables.ToDictionary(table => table.Name, table => table.Rows);
        foreach (var family in tables["kinds"].GroupBy(row => row[0].Text, row => row[1].Text))
        {
            PrintNames(family.Key, family, terminal);
        }

        foreach (var name in (string[])["attacks", "shocks", "skipped"])
        {
            PrintNames(Prose.Capitalise(name), tables[name].Select(row => row[0].Text), terminal);
        }

        Terminal.WriteLine();
        terminal.WriteParagraph("'scenariogrid explain NAME' describes one of these kinds, a protocol (aave), a term "
            + "(LTV), a key (limits), a crisis (ftx-2022), a statistic (es99) or a unit (bps).");
        terminal.WriteParagraph("'scenariogrid explain --all' lists all of them with their meanings.");
    }

    /// <summary>Prints an explanation. The details of a kind are printed only on request.</summary>
    public static void Print(this Explanation page, bool showsAll, Terminal terminal)
    {
        terminal.WriteParagraph(StyledText.Bold(page.Subject) + $"  ({page.Category})");
        if (page.Summary.Length > 0)
        {
            terminal.WriteParagraph(showsAll ? page.Summary : page.Overview?.Summary ?? page.Summary);
        }

        if (page.Example is { } example)
        {
            Terminal.WriteLine();
            terminal.WriteParagraph(StyledText.Bold("example") + (page.Overview is null ? "" : " (under scenario)"));
            Terminal.WriteLine("  " + example.ReplaceLineEndings("\n  "));
        }

        if (page.Overview is { } overview)
        {
            Print(overview.Parameters, terminal);
            Terminal.WriteLine();
            PrintNames("main measures", overview.Measures, terminal);
            PrintNames("from files", overview.DataKeys, terminal);
        }

        var isShort = page.Overview is not null && !showsAll;
        foreach (var fact in page.Facts.Where(fact => !isShort || fact.Name is not ("stage" or "uncertain")))
        {
            PrintNames(fact.Name, [fact.Value.Text], terminal);
        }

        if (isShort)
        {
            PrintNames("all details", [$"scenariogrid explain {page.Subject} --all"], terminal);
        }
        else
        {
            PrintDetails(page, terminal);
        }
    }

    private static void PrintNames(string label, IEnumerable<string> names, Terminal terminal)
    {
        if (string.Join(", ", names) is { Length: > 0 } text)
        {
            terminal.WriteItem(StyledText.Bold($"{label} ".PadRight(LabelWidth)), text);
        }
    }

    private static void PrintDetails(Explanation page, Terminal terminal)
    {
        foreach (var paragraph in page.Remarks)
        {
            Terminal.WriteLine();
            if (paragraph.IsCode)
            {
                PrintEquations(paragraph.Text, terminal);
            }
            else
            {
                terminal.WriteParagraph(paragraph.Text);
            }
        }

        foreach (var table in page.Tables)
        {
            Print(table, terminal);
        }
    }

    private static void Print(FactTable table, Terminal terminal)
    {
        if (table.Rows.Count > 0)
        {
            Terminal.WriteLine();
            terminal.WriteParagraph(StyledText.Bold(table.Name));
            terminal.WriteTable([.. table.Columns.Select(c => c.ToUpperInvariant())],
                [.. table.Rows.Select(r => (IReadOnlyList<TextValue>)[.. r.Select(v => v.Text)])]);
        }
    }

    /// <summary>Prints equations so that a wrapped line continues under the right-hand side.</summary>
    private static void PrintEquations(string equations, Terminal terminal)
    {
        foreach (var line in equations.Split('\n'))
        {
            var indent = LeftHandSide().Match(line).Length;
            if (indent == 0 || indent == line.Length)
            {
                terminal.WriteParagraph(line);
            }
            else
            {
                terminal.WriteItem(line[..indent], line[indent..]);
            }
        }
    }

    [GeneratedRegex("^([^=]{1,24}= | {1,24})")]
    private static partial Regex LeftHandSide();

    private static void Write(Explanation page, Utf8JsonWriter json)
    {
        json.WriteString("subject", page.Subject);
        json.WriteString("type", page.Category);
        json.WriteString("summary", page.Summary);
        json.WriteString("remarks", DocParagraph.Join(page.Remarks));
        if (page.Example is { } example)
        {
            json.WriteString("example", example);
        }

        if (page.Overview is { } overview)
        {
            json.WriteStrings("mainParameters", overview.Parameters.Rows.Select(row => row[0].Text));
            json.WriteStrings("mainMeasures", overview.Measures);
            json.WriteStrings("dataKeys", overview.DataKeys);
        }

        foreach (var fact in page.Facts)
        {
            json.WritePropertyName(fact.Name);
            RowWriter.WriteValue(json, fact.Value);
        }

        foreach (var table in page.Tables)
        {
            json.WriteStartArray(table.Name);
            foreach (var row in table.Rows)
            {
                json.WriteStartObject();
                for (var i = 0; i < row.Count; i++)
                {
                    json.WritePropertyName(table.Columns[i]);
                    RowWriter.WriteValue(json, row[i]);
                }

                json.WriteEndObject();
            }

            json.WriteEndArray();
        }
    }
}
