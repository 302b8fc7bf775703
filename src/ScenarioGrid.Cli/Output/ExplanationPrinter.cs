using System.Text.Json;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the output of <c>explain</c>.</summary>
public static class ExplanationPrinter
{
    /// <summary>Prints an explanation as text or as JSON.</summary>
    public static void Print(this Explanation page, string output, Terminal terminal)
    {
        if (output == "json")
        {
            JsonOut.Print(json => Write(page, json));
            return;
        }

        terminal.WriteParagraph(StyledText.Bold(page.Subject) + $"  ({page.What})");
        if (page.Summary.Length > 0)
        {
            terminal.WriteParagraph(page.Summary);
        }

        foreach (var fact in page.Facts)
        {
            terminal.WriteItem($"  {fact.Name,-12}", fact.Value.Text);
        }

        if (page.Remarks.Count > 0)
        {
            Terminal.Line();
            terminal.WriteParagraph(DocParagraph.Join(page.Remarks));
        }

        foreach (var table in page.Tables.Where(t => t.Rows.Count > 0))
        {
            Terminal.Line();
            terminal.WriteParagraph(StyledText.Bold(table.Name));
            terminal.Table([.. table.Columns.Select(c => c.ToUpperInvariant())],
                [.. table.Rows.Select(r => (IReadOnlyList<StyledText>)[.. r.Select(v => v.Text)])]);
        }
    }

    private static void Write(Explanation page, Utf8JsonWriter json)
    {
        json.WriteString("subject", page.Subject);
        json.WriteString("type", page.What);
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
