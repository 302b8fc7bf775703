using System.Text;
using System.Text.RegularExpressions;
using nietras.SeparatedValues;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The rows of a text file whose cells are separated by semicolons, tabs, commas or vertical bars.</summary>
/// <remarks>Cells are quoted as in RFC 4180. The encoding is UTF-8 unless a byte order mark states otherwise. Rows of
/// empty cells are skipped, and so are comments and the lines above the header.</remarks>
/// <param name="file">The file's name for messages.</param>
/// <param name="stream">The content, which must be seekable.</param>
internal sealed partial class CsvRows(string file, Stream stream) : IRowSource
{
    /// <summary>The maximum length of a row in characters.</summary>
    public const int MaxRowLength = 16_384;

    /// <summary>The number of rows with a delimiter among which the header is looked for.</summary>
    private const int LeadingRows = 32;

    private const string QuoteAdvice = "put the whole cell in quotation marks, and write each mark inside it twice";

    /// <summary>The comma comes after the others, because it can also be a decimal mark.</summary>
    private static readonly char[] Delimiters = [';', '\t', '|', ','];

    private TableStart? _start;

    /// <summary>Whether the file may have a single column. No line is then taken for a title.</summary>
    public bool IsList { get; init; }

    /// <summary>The reader's test of a header. Without it, the first row that has a delimiter starts the table.
    /// </summary>
    public HeaderRank? RankHeader { get; init; }

    public string RowName => "line";

    public bool PrefersDecimalPoint => _start?.Delimiter == ',';

    public IEnumerable<SourceRow> ReadRows()
    {
        _start ??= FindStart();
        if (_start is null && !IsList)
        {
            yield break;
        }

        int? firstMarked = null;
        var hasUnmarked = false;
        foreach (var (reader, line) in Scan(stream, CreateCellOptions(_start?.Delimiter ?? ',')))
        {
            var isBelowHeader = !IsList && line > _start!.Line;
            var isMarked = reader.Current.Span.StartsWith('#');
            var isSkipped = isBelowHeader ? Comment().IsMatch(reader.Current.Span) : !IsList && line < _start!.Line;
            if (isSkipped || ReadCells(reader.Current) is not { } cells)
            {
                continue;
            }

            // Every id of a file may start with #. If only some do, they may be rows that were commented out.
            firstMarked ??= isBelowHeader && isMarked ? line : null;
            hasUnmarked |= isBelowHeader && !isMarked;
            if (firstMarked is { } marked && hasUnmarked)
            {
                throw CreateError(marked, "starts with #, unlike other rows; put a space after the # to skip the "
                    + "row, or put its first cell in quotation marks to read it");
            }

            yield return new SourceRow(line, cells.Length, column => cells[column]);
        }
    }

    /// <summary>Reads the row of an error again. The column of the error is the number of a cell.</summary>
    /// <remarks>The stream is closed by the time that errors are printed, so this method opens the file.</remarks>
    public SourceExcerpt? FindExcerpt(string path, Diagnostic error)
    {
        try
        {
            using var content = PriceFile.Open(path, file);
            foreach (var (reader, line) in Scan(content, CreateOptions(_start!.Delimiter)))
            {
                var row = reader.Current;
                if (line == error.Line)
                {
                    var before = error.Column <= row.ColCount ? error.Column - 1 : 0;
                    var offset = before > 0 ? row[..before].Join(",").Length + 1 : 0;
                    return new SourceExcerpt(row.ToString(), offset);
                }
            }

            return null;
        }
        catch (Exception e) when (e is PriceFileException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static SepReaderOptions CreateOptions(char delimiter) =>
        new(Sep.New(delimiter)) { HasHeader = false, DisableColCountCheck = true };

    private static SepReaderOptions CreateCellOptions(char delimiter) =>
        CreateOptions(delimiter) with { Unescape = true, Trim = SepTrim.Outer };

    /// <summary>Returns the cells, or null if all are empty, as a spreadsheet writes a row that was cleared.</summary>
    private static string[]? ReadCells(SepReader.Row row)
    {
        var cells = new string[row.ColCount];
        for (var column = 0; column < cells.Length; column++)
        {
            cells[column] = row[column].Span.Trim().ToString();
        }

        return Array.TrueForAll(cells, cell => cell.Length == 0) ? null : cells;
    }

    private static SourceRow Split((int Line, string Text) row, char delimiter)
    {
        using var reader = CreateCellOptions(delimiter).FromText(row.Text);
        var cells = (reader.MoveNext() ? ReadCells(reader.Current) : null) ?? [""];
        return new SourceRow(row.Line, cells.Length, column => cells[column]);
    }

    private static IEnumerable<char> FindDelimiters(string row) =>
        Delimiters.Where(delimiter => row.Contains(delimiter) && Split((0, row), delimiter).Count > 1);

    /// <summary>Returns true if a row has the header's width, is mostly filled, and has a number.</summary>
    private static bool IsData(SourceRow row, SourceRow header)
    {
        var filled = Array.FindAll(row.ToArray(), cell => cell.Length > 0);
        return row.Count == header.Count && 2 * filled.Length > row.Count && !filled[0].StartsWith('#')
            && Array.Exists(filled, cell => (PriceText.Parse(cell, '.') ?? PriceText.Parse(cell, ',')) is not null);
    }

    /// <summary>Finds the first of the leading rows that has the highest rank, with its delimiter.</summary>
    private TableStart? FindStart()
    {
        var leading = ReadLeadingRows();
        if (leading.Count == 0)
        {
            return null;
        }

        var splits = Delimiters.ToDictionary(mark => mark, mark => leading.Select(row => Split(row, mark)).ToArray());
        var starts = leading.SelectMany((row, index) => FindDelimiters(row.Text).Select(mark => (index, mark)));
        var (first, delimiter) = starts.MaxBy(start => RankHeader?.Invoke(splits[start.mark][start.index..]) ?? 0);
        var header = splits[delimiter][first];

        // A sort in a spreadsheet can move the header down, and the rows above it must not be lost.
        return splits[delimiter].Take(first).Where(row => IsData(row, header)).ToList() is [var data, ..]
            ? throw CreateError(data.Number, $"seems to be data, but the header is in line {header.Number}; "
                + "move the header to the top, or start this line with # if it is a comment")
            : new TableStart(header.Number, delimiter);
    }

    /// <summary>Reads the first rows that have a delimiter. Where a row ends does not depend on which.</summary>
    private List<(int Line, string Text)> ReadLeadingRows()
    {
        var rows = Scan(stream, CreateOptions(',')).Select(row => (row.Line, Text: row.Reader.Current.ToString()));
        List<(int Line, string Text)> leading = [];
        try
        {
            foreach (var (line, text) in rows)
            {
                // UTF-16 without a byte order mark can be valid UTF-8.
                if (text.Contains('\0', StringComparison.Ordinal))
                {
                    throw CreateError(line, StrictText.Problem);
                }

                if (FindDelimiters(text).Any() && !Preamble().IsMatch(text) && !(IsList && text.StartsWith('#')))
                {
                    leading.Add((line, text));
                }

                if (leading.Count == LeadingRows)
                {
                    break;
                }
            }
        }
        catch (PriceFileException) when (leading.Count > 0)
        {
            // The reader reports a damaged row when it reaches it, after the errors of the rows before it.
        }

        return leading;
    }

    /// <summary>Returns the reader once for each row of a stream, positioned at that row, with its line.</summary>
    /// <remarks>A row starts where the last one ended. Sep 0.18 gives the first row a wrong first line.</remarks>
    private IEnumerable<(SepReader Reader, int Line)> Scan(Stream content, SepReaderOptions options)
    {
        content.Position = 0;
        using var text = new StreamReader(content, StrictText.Utf8, true, bufferSize: 1 << 16, leaveOpen: true);
        SepReader? reader = null;
        var line = 1;
        bool Advance()
        {
            try
            {
                reader ??= options.From(text);
                return reader.MoveNext();
            }
            catch (DecoderFallbackException)
            {
                throw CreateError(StrictText.FindInvalidLine(content), StrictText.Problem);
            }
            catch (NotSupportedException)
            {
                // The library has a larger limit of its own.
                throw CreateLengthError(line);
            }
        }

        try
        {
            while (Advance())
            {
                WorkBudget.Check();
                Check(reader!.Current, line);
                yield return (reader, line);
                line = reader.Current.LineNumberToExcl;
            }
        }
        finally
        {
            reader?.Dispose();
        }
    }

    private void Check(SepReader.Row row, int line)
    {
        if (row.Span.Length > MaxRowLength)
        {
            throw CreateLengthError(line);
        }

        // The library pairs any two marks, so stray ones would join rows without an error.
        if (row.Span.ContainsAny('\n', '\r') && !WellQuoted().IsMatch(row.Span))
        {
            throw CreateError(line, $"has a quotation mark that is not closed; {QuoteAdvice}");
        }
    }

    private PriceFileException CreateLengthError(int line) => CreateError(line, ConversionGuide.AppendTo(
        $"has more than {MaxRowLength} characters, or a quotation mark that is not closed; if so, {QuoteAdvice}"));

    private PriceFileException CreateError(int line, string problem) =>
        new($"{file}: line {line} {problem}") { Line = line };

    [GeneratedRegex(@"^#+( |[,;|\t]*\z)")]
    private static partial Regex Comment();

    /// <summary>Matches Excel's line that names the delimiter, and a vendor's address.</summary>
    [GeneratedRegex("^\"?(sep=|https?://)")]
    private static partial Regex Preamble();

    /// <summary>Matches a row in which quotation marks occur only around whole cells, or doubled inside them.</summary>
    [GeneratedRegex("""^(?>[^"]+|(?<=(^|[,;|\t]) *)("[^"]*")+(?= *([,;|\t]|\z)))*\z""")]
    private static partial Regex WellQuoted();

    private sealed record TableStart(int Line, char Delimiter);
}
