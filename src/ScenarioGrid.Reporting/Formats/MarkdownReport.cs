using System.Globalization;
using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>
/// A short Markdown summary for a forum post, with the verdict, limits, recommendation and provenance.
/// </summary>
[ReportFormat("md")]
internal sealed class MarkdownReport : ReportFormat
{
    public override string FileName => "summary.md";

    public override void Write(RunOutcome outcome, Stream to)
    {
        var data = new ReportData(outcome);
        using var writer = new StreamWriter(to, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
        writer.WriteLine($"## {Escape(data.Campaign.Name)}\n");
        if (data.Campaign.Description.Length > 0)
        {
            writer.WriteLine($"{Escape(data.Campaign.Description)}\n");
        }

        writer.WriteLine($"**{Escape(VerdictText.GetHeadline(data))}**\n");
        WriteLimits(data, writer);
        WritePassiveBorrowers(data, writer);
        writer.Write(outcome.Service is { } service ? $"{Escape(ServiceText.Describe(service))}\n\n" : "");
        WriteFeedback(data, writer);
        writer.WriteLine($"{Escape(string.Join(' ', TimeStepText.DescribeGrid(data.Campaign)))}\n");

        var run = outcome.Provenance;
        writer.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"{data.Outcome.Results.Count} cells x {data.Campaign.PathsText} paths, seed {data.Campaign.Seed}, "
            + $"run `{EscapeCode(run.Run)}`, engine {Escape(run.Engine)}, "
            + $"input `{ShortenHash(run.InputHash)}`, results `{ShortenHash(run.ResultHash)}`."));
    }

    private static void WriteLimits(ReportData data, StreamWriter writer)
    {
        if (data.Reported is null || data.Campaign.Limits.Count == 0)
        {
            return;
        }

        foreach (var cell in data.CellsWithLimitTables)
        {
            var heading = cell.Index == data.Reported.Index ? "limit" : "limit (current configuration)";
            writer.WriteLine($"| {heading} | value | 95 % interval | verdict |\n|---|--:|--:|---|");
            foreach (var line in VerdictText.GetLimitRows(data, cell))
            {
                WriteRow([line.Text, line.Value, line.Interval, ReportData.FormatVerdict(line.Verdict)], writer);
            }

            writer.WriteLine();
        }
    }

    private static void WritePassiveBorrowers(ReportData data, StreamWriter writer)
    {
        foreach (var table in PassiveBorrowerText.GetTables(data))
        {
            writer.WriteLine($"{Escape(table.Caption)}\n");
            WriteRow(table.Headings, writer);
            writer.WriteLine("|---|--:|--:|");
            foreach (var row in table.Rows)
            {
                WriteRow(row, writer);
            }

            writer.WriteLine();
        }
    }

    private static void WriteFeedback(ReportData data, StreamWriter writer)
    {
        var sentences = FeedbackText.GetSentences(data).ToList();
        if (sentences.Count == 0)
        {
            return;
        }

        writer.WriteLine($"{Escape(string.Join(' ', sentences))}\n");
        WriteRow(FeedbackText.Headings, writer);
        writer.WriteLine("|---|---|--:|--:|--:|--:|--:|");
        foreach (var (_, texts) in FeedbackText.GetRows(data))
        {
            WriteRow(texts, writer);
        }

        writer.WriteLine();
    }

    private static void WriteRow(IEnumerable<string> cells, StreamWriter writer) =>
        writer.WriteLine($"| {string.Join(" | ", cells.Select(Escape))} |");

    private static string ShortenHash(string hash) => EscapeCode(hash[..Math.Min(12, hash.Length)]);

    private static string EscapeCode(string text) => text.Replace('`', '\'');

    /// <summary>Escapes text so that none of it is interpreted as Markdown or HTML.</summary>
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
                '\\' or '`' or '*' or '_' or '[' or ']' or '#' or '|' or '~' or '!' => $"\\{character}",
                _ => character.ToString(),
            });
        }

        return escaped.ToString();
    }
}
