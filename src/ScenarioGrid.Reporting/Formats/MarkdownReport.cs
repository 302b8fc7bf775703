using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The summary as a forum post, in the Markdown that Discourse and GitHub both render.</summary>
[ReportFormat("md")]
internal sealed partial class MarkdownReport : ReportFormat
{
    public override string FileName => "summary.md";

    public override void Write(ReportData data, Stream to)
    {
        const string Opening = "These are model results for the scenario below, not a forecast. A limit with ✓ holds "
            + "at 95% confidence, one with ✗ is breached, and one with ? is open. The last column names the worst "
            + "tested case.";
        var summary = data.Summarise();
        var screen = new SummaryScreen(summary);
        var evidence = new EvidenceBlocks(data);
        List<string> paragraphs = [$"## {Escape(screen.Title)}", FormatParagraph(summary.Description), Opening];
        paragraphs.Add(Format([new("Campaign", [summary.Campaign, screen.Scope]), .. screen.Scenario]));
        paragraphs.AddRange(SummaryTables.Limits(screen).Tables.Select(Format));
        var next = new LabelledRow("Next", screen.Next is { Code: FindingCode.LimitBlocks } step ? [step.Advice] : []);
        paragraphs.Add(
            Format([.. screen.Victims, screen.Weakest, .. screen.Grid, .. screen.Findings, next, screen.Checks]));
        paragraphs.AddRange(evidence.Exposure(summary).Concat(evidence.Specification()).SelectMany(Format));
        paragraphs.Add("<details>\n<summary>Appendix</summary>");
        paragraphs.AddRange(evidence.Appendix(summary).SelectMany(Format));
        paragraphs.Add("</details>\n");
        to.Write(Encoding.UTF8.GetBytes(string.Join("\n\n", paragraphs.Where(text => text.Length > 0))));
    }

    private static string Format(LabelledRow[] rows) => string.Join('\n', rows.Where(row => row.Items.Count > 0)
        .Select(row => $"- **{Escape(row.Label)}:** {string.Join(" · ", row.Items.Select(Format))}"));

    internal static IEnumerable<string> Format(TextBlock block)
    {
        yield return $"### {Escape(block.Title)}";
        foreach (var table in block.Tables)
        {
            yield return Format(table);
        }

        if (block.Notes.Count > 0)
        {
            yield return string.Join('\n', block.Notes.Select(Format));
        }
    }

    private static string Format(TextValue value) =>
        value.Verdict == Verdict.Fail ? $"**{Escape(value.Text)}**" : Escape(value.Text);

    private static string Format(TextNote note)
    {
        // A command on one line cannot end its fence, because the line does not start with a backtick.
        var command = note.Command is null ? "" : $"\n  ```sh\n  {note.Command.ReplaceLineEndings(" ")}\n  ```";
        return $"- **{note.Label}:** {Escape(note.Text)}{command}";
    }

    private static string Format(TextTable table)
    {
        var headings = table.Columns.Select(column => Escape(column.Heading));
        var alignments = table.Columns.Select(column => column.IsNumeric ? "--:" : "---");
        var rows = table.Rows.Select(row => row.Values.Select(Format));
        var lines = rows.Prepend(alignments).Prepend(headings).Select(row => $"| {string.Join(" | ", row)} |");
        var caption = table.Caption is null ? "" : $"**{Escape(table.Caption)}**\n\n";
        return caption + string.Join('\n', lines);
    }

    /// <summary>Escapes text that starts a line, where it could also open a list or draw a rule.</summary>
    internal static string FormatParagraph(string text) => BlockMarker().Replace(Escape(text), @"$0\");

    /// <summary>Matches the start of a line up to a character that marks a block.</summary>
    [GeneratedRegex(@"^(\d+(?=[.)]( |$))|(?=[-+]))")]
    private static partial Regex BlockMarker();

    /// <summary>Escapes text so that none of it is interpreted as Markdown, HTML or a formula.</summary>
    private static string Escape(string text)
    {
        var escaped = new StringBuilder();
        foreach (var character in text)
        {
            escaped.Append(character switch
            {
                '<' => "&lt;",
                '>' => "&gt;",
                '&' => "&amp;",
                '\n' or '\r' or '\t' => " ",
                '\\' or '`' or '*' or '_' or '[' or ']' or '#' or '|' or '~' or '!' or '$' => $"\\{character}",
                _ => character.ToString(),
            });
        }

        return escaped.ToString();
    }
}
