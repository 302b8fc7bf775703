using System.Text;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The decision memo as a forum post, in the Markdown that Discourse and GitHub both render.</summary>
[ReportFormat("md")]
internal sealed class MarkdownReport : ReportFormat
{
    public override string FileName => "summary.md";

    public override void Write(ReportData data, Stream to)
    {
        var memo = DecisionMemo.Create(data);
        memo = memo.IsPost ? memo.MoveAdviceToAppendix() : memo;
        string[] morePaths = memo.MorePaths is { } note ? [Format(note)] : [];
        var headline = Escape($"{memo.Label}: {memo.Title}");
        List<string> paragraphs =
        [
            memo.IsTitledByChange ? $"## {headline}" : $"## {Escape(data.Campaign.Name)}\n\n**{headline}**",
            Escape(string.Join(' ', memo.Verdict.Prepend(new Note(memo.Screen.Scenario))).Trim()),
            .. morePaths,
            .. FormatDescription(memo),
            .. FormatScreen(memo),
            .. FormatIntroduction(memo),
        ];
        paragraphs.AddRange(memo.BlocksBeforeChart.SelectMany(Format));
        paragraphs.Add($"![Chart]({DecisionMemo.ChartFileName}.png)");
        paragraphs.AddRange(memo.BlocksAfterChart.Except(GetLeadingBlocks(memo)).SelectMany(Format));
        if (memo.IsPost && FormatCaveats(memo, "- ") is [_, ..] caveats)
        {
            paragraphs.AddRange("### Caveats", string.Join('\n', caveats));
        }

        paragraphs.Add("<details>\n<summary>Appendix</summary>");
        paragraphs.AddRange(memo.IsPost ? memo.AppendixBlocks.SelectMany(Format).Append("### Notes") : []);
        paragraphs.Add(string.Join('\n', MemoAppendix.GetSentences(data, memo).Select(text => $"- {Escape(text)}")));
        paragraphs.AddRange(MemoAppendix.GetTables(data).Select(Format));
        paragraphs.Add("</details>\n");
        to.Write(Encoding.UTF8.GetBytes(string.Join("\n\n", paragraphs)));
    }

    private static MemoBlock[] GetLeadingBlocks(DecisionMemo memo) => memo.Screen.LeadsWithRoutes ? [memo.Routes] : [];

    private static List<string> FormatScreen(DecisionMemo memo)
    {
        var screen = memo.Screen;
        List<string> paragraphs = [.. screen.FigureTables.Select(Format), .. GetLeadingBlocks(memo).SelectMany(Format)];
        if (screen.Map is { } map)
        {
            var caption = Escape($"{map.Caption}. Columns: {map.ColumnTitle}");
            paragraphs.AddRange($"### {MapPanel.Title}", caption, Format(map.Table), Escape(map.Legend));
        }

        if (screen.Options is { } options)
        {
            var table = Format(options.ToTable(hasBars: false));
            paragraphs.AddRange($"### {OptionsPanel.Title}", Escape(options.Caption), table, Escape(options.Legend));
        }

        paragraphs.AddRange(screen.Breaks.Select(list => $"**{list.Heading}** {Escape(list.JoinClauses())}."));
        return paragraphs.FindAll(text => text.Length > 0);
    }

    private static string[] FormatDescription(DecisionMemo memo)
    {
        var text = memo.IsPost ? memo.Description : $"{memo.Description} ({memo.Scope})".TrimStart();
        return text.Length == 0 ? [] : [$"*Scenario:* {Escape(text)}"];
    }

    private static string[] FormatIntroduction(DecisionMemo memo) => memo switch
    {
        { IsPost: false } => FormatCaveats(memo, "> **Caveat:** "),
        { Effects.Count: 0 } => [],
        _ => [Escape(string.Join(' ', memo.Effects))],
    };

    private static string[] FormatCaveats(DecisionMemo memo, string prefix)
    {
        string[] loss = memo.UncoveredLoss is { } uncovered ? [Format(uncovered)] : [];
        return [.. memo.Caveats.Select(caveat => prefix + Escape(caveat.ToString())), .. loss];
    }

    private static IEnumerable<string> Format(MemoBlock block)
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

    private static string Format(MemoValue value) =>
        value.Verdict == Verdict.Fail ? $"**{Escape(value.Text)}**" : Escape(value.Text);

    private static string Format(MemoNote note)
    {
        // A command on one line cannot end its fence, because the line does not start with a backtick.
        var command = note.Command is null ? "" : $"\n  ```sh\n  {note.Command.ReplaceLineEndings(" ")}\n  ```";
        return $"- **{note.Label}:** {Escape(note.Text)}{command}";
    }

    private static string Format(MemoTable table)
    {
        var headings = table.Columns.Select(column => Escape(column.Heading));
        var alignments = table.Columns.Select(column => column.IsNumeric ? "--:" : "---");
        var rows = table.Rows.Select(row => row.Values.Select(Format));
        var lines = rows.Prepend(alignments).Prepend(headings).Select(row => $"| {string.Join(" | ", row)} |");
        var caption = table.Caption is null ? "" : $"**{Escape(table.Caption)}**\n\n";
        return caption + string.Join('\n', lines);
    }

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
