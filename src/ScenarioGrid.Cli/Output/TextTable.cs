using Spectre.Console;
using Spectre.Console.Rendering;

namespace ScenarioGrid.Cli.Output;

/// <summary>A table without borders, laid out either for a pipe or for a terminal of a given width.</summary>
internal sealed class TextTable
{
    private const int ColumnGap = 2;

    /// <summary>Numbers up to this width are never wrapped, so that they stay on one line with their unit.</summary>
    private const int MaxUnwrappedNumber = 24;

    /// <summary>Text up to this width is never wrapped.</summary>
    private const int MaxUnwrappedText = 14;

    private readonly List<IReadOnlyList<StyledText>> _rows;
    private readonly Column[] _columns;

    /// <summary>Creates a table. Columns that contain only numbers are aligned to the right.</summary>
    public TextTable(IReadOnlyList<string> headings, IEnumerable<IReadOnlyList<StyledText>> rows)
    {
        _rows = [[.. headings.Select(StyledText.Faint)], .. rows];
        _columns = [.. Enumerable.Range(0, headings.Count).Select(Measure)];
    }

    /// <summary>Returns one line for the headings and one for each row, however long.</summary>
    public IEnumerable<string> ToPlainLines() =>
        _rows.Select(row => string.Join(new string(' ', ColumnGap), _columns.Select(c => Pad(row, c))).TrimEnd());

    /// <summary>Returns the table as one or more grids that each fit the width.</summary>
    /// <remarks>Headings and long texts wrap first. Columns that still do not fit continue in another grid, which
    /// repeats the first columns so that its rows can be identified.</remarks>
    /// <param name="width">The width of the terminal.</param>
    /// <param name="keyColumns">The number of leading columns that identify a row.</param>
    /// <param name="useStyles">Whether to show colours and emphasis.</param>
    public IEnumerable<IRenderable> ToGrids(int width, int keyColumns, bool useStyles)
    {
        var columns = _columns.Select(column => column with { MinWidth = Math.Min(column.MinWidth, width / 2) });
        var keys = columns.Take(keyColumns).ToList();
        var block = keys.ToList();
        foreach (var column in columns.Skip(keyColumns))
        {
            if (block.Count > keys.Count && GetMinWidth(block) + ColumnGap + column.MinWidth > width)
            {
                yield return CreateGrid(block, width, useStyles);
                block = [.. keys];
            }

            block.Add(column);
        }

        yield return CreateGrid(block, width, useStyles);
    }

    private static int GetMinWidth(List<Column> columns) =>
        columns.Sum(column => column.MinWidth + ColumnGap) - ColumnGap;

    private static string GetSingleLine(StyledText cell) => cell.ToString().Replace('\n', ' ').Replace('\t', ' ');

    private static string Pad(IReadOnlyList<StyledText> row, Column column)
    {
        var text = GetSingleLine(row[column.Index]);
        return column.IsNumeric ? text.PadLeft(column.FullWidth) : text.PadRight(column.FullWidth);
    }

    private static bool IsNumberOrEmpty(string text) =>
        text.Length == 0 || char.IsAsciiDigit(text.TrimStart('-', '+', '<', '>', '~', ' ').FirstOrDefault());

    /// <summary>Starts from the minimum widths and shares the spare width among the columns that need more.</summary>
    private static int[] DistributeWidth(List<Column> columns, int width)
    {
        var widths = columns.Select(column => column.MinWidth).ToArray();
        for (var spare = width - GetMinWidth(columns); spare > 0; spare--)
        {
            var wrapped = Enumerable.Range(0, widths.Length).Where(i => widths[i] < columns[i].FullWidth).ToList();
            if (wrapped.Count == 0)
            {
                break;
            }

            widths[wrapped.MaxBy(i => (double)columns[i].FullWidth / widths[i])]++;
        }

        return widths;
    }

    private Column Measure(int index)
    {
        var texts = _rows.ConvertAll(row => GetSingleLine(row[index]));
        var cells = texts.Skip(1);
        var longestWord = texts.SelectMany(text => text.Split(' ')).Max(word => word.Length);
        var isNumeric = texts.Count > 1 && cells.All(IsNumberOrEmpty);
        var maxUnwrapped = isNumeric ? MaxUnwrappedNumber : MaxUnwrappedText;
        var unwrapped = cells.Select(text => Math.Min(text.Length, maxUnwrapped)).Append(1).Max();
        return new Column(index, Math.Max(longestWord, unwrapped), texts.Max(text => text.Length), isNumeric);
    }

    private Grid CreateGrid(List<Column> columns, int width, bool useStyles)
    {
        var grid = new Grid();
        foreach (var (column, columnWidth) in columns.Zip(DistributeWidth(columns, width)))
        {
            var alignment = column.IsNumeric ? Justify.Right : Justify.Left;
            grid.AddColumn(new GridColumn { Width = columnWidth, Alignment = alignment });
        }

        foreach (var row in _rows)
        {
            grid.AddRow(columns.Select(column => row[column.Index].ToRenderable(useStyles)).ToArray());
        }

        return grid;
    }

    private sealed record Column(int Index, int MinWidth, int FullWidth, bool IsNumeric);
}
