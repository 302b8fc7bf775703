using System.Text.Json;
using System.Text.RegularExpressions;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the output of <c>explain</c>.</summary>
internal static partial class ExplanationPrinter
{
    /// <summary>Prints an explanation as text or as JSON.</summary>
    public static void Print(this Explanation page, string output, Terminal terminal)
    {
        if (output == "json")
        {
            JsonOutput.Print(json => Write(page, json));
            return;
        }

        terminal.WriteParagraph(StyledText.Bold(page.Subject) + $"  ({page.Category})");
        if (page.Summary.Length > 0)
        {
            terminal.WriteParagraph(page.Summary);
        }

        foreach (var fact in page.Facts)
        {
            terminal.WriteItem($"  {fact.Name,-12}", fact.Value.Text);
        }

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

        foreach (var table in page.Tables.Where(t => t.Rows.Count > 0))
        {
            Terminal.WriteLine();
            terminal.WriteParagraph(StyledText.Bold(table.Name));
            terminal.WriteTable([.. table.Columns.Select(c => c.ToUpperInvariant())],
                [.. table.Rows.Select(r => (IReadOnlyList<StyledText>)[.. r.Select(v => v.Text)])]);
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
