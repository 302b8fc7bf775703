using System.Text.RegularExpressions;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The layout of paragraphs and tables in lines of a fixed width. Text is wrapped and never cut.</summary>
/// <param name="width">The maximum number of characters in a line.</param>
public sealed partial class TextLayout(int width)
{
    private const int ColumnGap = 2;

    /// <summary>The width below which a column of text is only narrowed if the figures are too.</summary>
    private const int MinTextWidth = 14;

    /// <summary>The length up to which a word in a column of text, such as an input's name, is kept whole.</summary>
    private const int MaxWholeWord = 28;

    /// <summary>The width down to which columns of text are wrapped before an optional column is left out.</summary>
    private const int ComfortableTextWidth = 40;

    /// <summary>Wraps a text after a label and indents the later lines by the width of the label.</summary>
    /// <remarks>An empty text has no lines.</remarks>
    public IEnumerable<StyledText> LayOutParagraph(StyledText label, StyledText text) =>
        Wrap(text, Math.Max(1, width - label.Length))
            .Select((line, index) => (index == 0 ? label : Spaces(label.Length)) + line);

    /// <summary>Lays out the headings and the rows of a table.</summary>
    /// <remarks>If the table has key columns, the columns that do not fit continue below an empty line.</remarks>
    public IEnumerable<StyledText> LayOutTable(TextTable table)
    {
        var headings = table.Columns.Select(column => StyledText.Faint(ToSingleLine(column.Heading)));
        var values = table.Rows.Select(row =>
            row.Values.Select(value => StyledText.From(value with { Text = ToSingleLine(value.Text) })).ToArray());
        var rows = values.Prepend([.. headings]);
        var parts = Split([.. table.Columns.Select((_, index) => Measure(table, index))], table.KeyColumns).Select(Fit);
        return parts.SelectMany(columns => rows.SelectMany(row => LayOutRow(row, columns)).Prepend("")).Skip(1);
    }

    private static StyledText Spaces(int count) => new string(' ', count);

    private static string ToSingleLine(string text) => text.Replace('\n', ' ').Replace('\t', ' ');

    private static int GetLongestWord(string text) => text.Split(' ').Max(word => word.Length);

    private static int GetTotal(IEnumerable<int> widths) => widths.Sum(column => column + ColumnGap) - ColumnGap;

    private Column Measure(TextTable table, int index)
    {
        var definition = table.Columns[index];
        var texts = table.Rows.Select(row => row.Values[index].Text).DefaultIfEmpty("");
        var valueWidth = texts.Max(text => text.Length);

        // A table that can be split has room for longer words, such as the ID of a run.
        var maxWholeWord = table.KeyColumns > 0 ? int.MaxValue : MaxWholeWord;
        var textWidth = Math.Min(valueWidth, Math.Clamp(texts.Max(GetLongestWord), MinTextWidth, maxWholeWord));
        var minWidth = Math.Max(definition.IsNumeric ? valueWidth : textWidth, GetLongestWord(definition.Heading));
        return new Column(definition, index, valueWidth, Math.Max(1, Math.Min(minWidth, width / 2)));
    }

    /// <summary>Divides the columns into parts that fit the width and each start with the key columns.</summary>
    private List<List<Column>> Split(List<Column> columns, int keyColumns)
    {
        List<Column> CopyKeys() => [.. columns.Take(keyColumns).Select(key => key with { })];

        List<List<Column>> parts = [CopyKeys()];
        foreach (var column in columns.Skip(keyColumns))
        {
            var canSplit = keyColumns > 0 && parts[^1].Count > keyColumns;
            if (canSplit && GetTotal(parts[^1].Append(column).Select(other => other.MinWidth)) > width)
            {
                parts.Add(CopyKeys());
            }

            parts[^1].Add(column);
        }

        return parts;
    }

    /// <summary>Leaves out optional columns, then wraps headings and text, and finally wraps figures.</summary>
    private List<Column> Fit(List<Column> columns)
    {
        while (GetTotal(columns.Select(column => Math.Min(column.Width, ComfortableTextWidth))) > width
            && columns.FindLast(column => column.Definition.IsOptional) is { } optional)
        {
            columns.Remove(optional);
        }

        while (GetTotal(columns.Select(column => column.Width)) > width && columns.Exists(c => c.Width > 1))
        {
            var narrowable = columns.Where(column => column.Width > column.MinWidth);

            // A wrapped heading costs one line, but wrapped text costs one in every row.
            var widest = narrowable.FirstOrDefault(column => column.Width > column.ValueWidth)
                ?? narrowable.MaxBy(column => column.Width) ?? columns.MaxBy(column => column.Width)!;
            widest.Width--;
        }

        return columns;
    }

    private static IEnumerable<StyledText> LayOutRow(StyledText[] row, List<Column> columns)
    {
        var wrapped = columns.ConvertAll(column => Wrap(row[column.Index], column.Width));
        var lineCount = wrapped.Select(lines => lines.Count).Append(1).Max();
        for (var line = 0; line < lineCount; line++)
        {
            var texts = wrapped.ConvertAll(lines => lines.ElementAtOrDefault(line) ?? "");
            var last = texts.FindLastIndex(text => text.Length > 0);
            yield return StyledText.Concat(
                texts.Take(last + 1).Select((text, index) => Pad(text, columns[index], isLast: index == last)));
        }
    }

    private static StyledText Pad(StyledText text, Column column, bool isLast)
    {
        var aligned = column.Definition.IsNumeric ? Spaces(column.Width - text.Length) + text : text;
        return isLast ? aligned : aligned + Spaces(column.Width + ColumnGap - aligned.Length);
    }

    /// <summary>Breaks a text at line feeds and between words. A word longer than a line is broken within.</summary>
    private static List<StyledText> Wrap(StyledText text, int width)
    {
        List<StyledText> lines = [];
        var plain = text.ToString();
        for (var start = 0; start < plain.Length;)
        {
            var rest = plain.AsSpan(start);
            var length = FindLineEnd(rest, width);
            lines.Add(text.Slice(start, rest[..length].TrimEnd().Length));
            var next = rest[length..].TrimStart(' ');
            start = plain.Length - next.Length + (next.StartsWith('\n') ? 1 : 0);
        }

        return lines;
    }

    /// <summary>Returns the number of characters of a text that belong to its first line.</summary>
    private static int FindLineEnd(ReadOnlySpan<char> text, int width)
    {
        var line = text.IndexOf('\n') is >= 0 and var lineFeed ? text[..lineFeed] : text;
        if (line.Length <= width)
        {
            return line.Length;
        }

        var end = line[..(width + 1)].LastIndexOf(' ');
        foreach (var breakPoint in BreakPoint().EnumerateMatches(line))
        {
            if (breakPoint.Index > width)
            {
                break;
            }

            end = breakPoint.Index;
        }

        return end > 0 ? end : width;
    }

    /// <summary>Matches a space, unless it is between a figure and its unit, comparison sign or statistic.</summary>
    [GeneratedRegex(@"(?<![<>]=?|\bVaR|\bES) (?![%/]|(?:USD|bps|points?|min|[dhs]|days?|hours?|minutes?)\b)")]
    private static partial Regex BreakPoint();

    /// <summary>A measured column. Its minimum width keeps figures on one line and words whole.</summary>
    private sealed record Column(TextColumn Definition, int Index, int ValueWidth, int MinWidth)
    {
        public int Width { get; set; } = Math.Max(ValueWidth, Definition.Heading.Length);
    }
}
