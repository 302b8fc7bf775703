using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The emphasis of a <see cref="TextSpan"/>.</summary>
public enum TextEmphasis
{
    Normal,
    Strong,
    Faint,
}

/// <summary>A part of a line of text with one style.</summary>
/// <param name="Text">The text, including any padding.</param>
/// <param name="Emphasis">The emphasis.</param>
/// <param name="Verdict">The verdict by which to colour the text, or null for none.</param>
public sealed record TextSpan(string Text, TextEmphasis Emphasis = TextEmphasis.Normal, Verdict? Verdict = null);

/// <summary>The layout of paragraphs and tables in lines of a fixed width. Text is wrapped and never cut.</summary>
/// <param name="width">The maximum number of characters in a line.</param>
internal sealed partial class TextLayout(int width)
{
    private const int ColumnGap = 2;

    /// <summary>The width below which a column of text is only narrowed if the figures are too.</summary>
    private const int MinTextWidth = 14;

    /// <summary>The length up to which a word in a column of text, such as an input's name, is kept whole.</summary>
    private const int MaxWholeWord = 28;

    /// <summary>The width down to which columns of text are wrapped before an optional column is left out.</summary>
    private const int ComfortableTextWidth = 40;

    /// <summary>Wraps a text after a label and indents the later lines by the width of the label.</summary>
    public IEnumerable<TextSpan[]> LayOutParagraph(TextSpan label, TextSpan text) =>
        Wrap(text.Text, width - label.Text.Length).Select((line, index) => new[]
        {
            index == 0 ? label : new TextSpan(new string(' ', label.Text.Length)), text with { Text = line },
        });

    /// <summary>Lays out the headings and the first rows of a table.</summary>
    public IEnumerable<TextSpan[]> LayOutTable(MemoTable table, int rowCount)
    {
        var headings = table.Columns.Select(column => new TextSpan(column.Heading, TextEmphasis.Faint));
        var values = table.Rows.Take(rowCount)
            .Select(row => row.Values.Select(value => new TextSpan(value.Text, Verdict: value.Verdict)).ToArray());
        List<TextSpan[]> rows = [[.. headings], .. values];
        var columns = Fit([.. table.Columns.Select((column, index) => Measure(column, index, rows))]);
        return rows.SelectMany(row => LayOutRow(row, columns));
    }

    private static Column Measure(MemoColumn column, int index, List<TextSpan[]> rows) =>
        new(column, index, valueWidth: rows.Skip(1).Max(row => row[index].Text.Length))
        {
            LongestWord = rows.SelectMany(row => row[index].Text.Split(' ')).Max(word => word.Length),
        };

    private static int GetTotal(IEnumerable<int> widths) => widths.Sum(column => column + ColumnGap) - ColumnGap;

    /// <summary>Leaves out optional columns, then wraps headings and text, and finally wraps figures.</summary>
    private List<Column> Fit(List<Column> columns)
    {
        columns.RemoveAll(column => column.ValueWidth == 0);
        while (GetTotal(columns.Select(column => Math.Min(column.Width, ComfortableTextWidth))) > width
            && columns.FindLast(column => column.Definition.IsOptional) is { } optional)
        {
            columns.Remove(optional);
        }

        while (GetTotal(columns.Select(column => column.Width)) > width)
        {
            var narrowable = columns.Where(column => column.Width > column.MinWidth);

            // A wrapped heading costs one line, but wrapped text costs one in every row.
            var widest = narrowable.FirstOrDefault(column => column.Width > column.ValueWidth)
                ?? narrowable.MaxBy(column => column.Width) ?? columns.MaxBy(column => column.Width)!;
            widest.Width--;
        }

        return columns;
    }

    private static IEnumerable<TextSpan[]> LayOutRow(TextSpan[] row, List<Column> columns)
    {
        var wrapped = columns.ConvertAll(column => Wrap(row[column.Index].Text, column.Width));
        for (var line = 0; line < wrapped.Max(lines => lines.Count); line++)
        {
            var texts = wrapped.ConvertAll(lines => lines.ElementAtOrDefault(line) ?? "");
            var last = texts.FindLastIndex(text => text.Length > 0);
            yield return [.. columns.Take(last + 1).Select((column, position) => row[column.Index] with
            {
                Text = Pad(texts[position], column, isLast: position == last),
            })];
        }
    }

    private static string Pad(string text, Column column, bool isLast)
    {
        var aligned = column.Definition.IsNumeric ? text.PadLeft(column.Width) : text;
        return isLast ? aligned : aligned.PadRight(column.Width + ColumnGap);
    }

    /// <summary>Breaks a text between words. A word that is longer than a line is broken within.</summary>
    private static List<string> Wrap(string text, int width)
    {
        List<string> lines = [];
        var spaced = string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        var words = BreakPoint().Split(spaced).SelectMany(part => part.Length <= width ? [part] : part.Split(' '));
        foreach (var word in words.SelectMany(word => word.Chunk(width)).Select(part => new string(part)))
        {
            if (lines.Count > 0 && lines[^1].Length + 1 + word.Length <= width)
            {
                lines[^1] += $" {word}";
            }
            else
            {
                lines.Add(word);
            }
        }

        return lines;
    }

    /// <summary>Matches a space, unless it is between a figure and its unit, comparison sign or statistic.</summary>
    [GeneratedRegex(@"(?<![<>]=?|\bVaR|\bES) (?![%/]|(?:USD|bps|points?|min|[dhs]|days?|hours?|minutes?)\b)")]
    private static partial Regex BreakPoint();

    private sealed class Column(MemoColumn definition, int index, int valueWidth)
    {
        public MemoColumn Definition => definition;

        public int Index => index;

        public int ValueWidth { get; } = valueWidth;

        public int LongestWord { get; init; }

        public int Width { get; set; } = Math.Max(valueWidth, definition.Heading.Length);

        /// <summary>The width that keeps figures on one line and the words of the heading whole.</summary>
        public int MinWidth => Math.Max(
            definition.IsNumeric ? ValueWidth : Math.Clamp(LongestWord, MinTextWidth, MaxWholeWord),
            definition.Heading.Split(' ').Max(word => word.Length));
    }
}
