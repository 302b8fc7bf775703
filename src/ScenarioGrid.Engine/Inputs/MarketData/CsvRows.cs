using System.Text;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The rows of a text file whose cells are separated by semicolons, tabs, commas or vertical bars.</summary>
/// <remarks>The encoding is UTF-8 unless a byte order mark states otherwise. Blank lines and rows of empty cells are
/// skipped, as are comments, URLs and titles before the first row. A quoted cell may contain the delimiter but no line
/// break.</remarks>
/// <param name="file">The file's name for messages.</param>
/// <param name="stream">The content, which must be seekable.</param>
internal sealed class CsvRows(string file, Stream stream) : IRowSource
{
    /// <summary>The maximum length of a line in characters.</summary>
    public const int MaxLineLength = 16_384;

    /// <summary>The comma comes after the others, because it can also be a decimal mark.</summary>
    private static readonly char[] Delimiters = [';', '\t', '|', ','];

    private char? _delimiter;

    public string RowName => "line";

    public bool PrefersDecimalPoint => _delimiter == ',';

    public IEnumerable<SourceRow> ReadRows()
    {
        RejectOtherFormats();
        stream.Position = 0;
        using var reader = new StreamReader(stream, Encoding.UTF8, true, bufferSize: 1 << 16, leaveOpen: true);
        var buffer = new char[MaxLineLength];
        var hasBegun = false;
        for (var number = 1; ReadLine(reader, buffer, number) is { } line; number++)
        {
            WorkBudget.Check();
            if (string.IsNullOrWhiteSpace(line) || (!hasBegun && !TryBegin(line)))
            {
                continue;
            }

            var cells = Split(line, _delimiter!.Value);
            if (IsCleared(line, cells))
            {
                continue;
            }

            // The decoder replaces every invalid byte with this character, so different names could become equal.
            if (line.Contains('\ufffd', StringComparison.Ordinal))
            {
                throw CreateError(number, "is not valid UTF-8, or has a damaged character (U+FFFD); save the file as "
                    + "\"CSV UTF-8\", and correct any such character");
            }

            hasBegun = true;
            yield return new SourceRow(number, cells.Count, column => Trim(line.AsSpan(cells[column])).ToString());
        }
    }

    /// <summary>Reads the line of an error again. The column of the error is the number of a cell.</summary>
    /// <remarks>The stream is closed by the time that errors are printed, so this method opens the file.</remarks>
    public SourceExcerpt? FindExcerpt(string path, Diagnostic error)
    {
        try
        {
            using var reader = new StreamReader(PriceFile.Open(path, file));
            var buffer = new char[MaxLineLength];
            var line = "";
            for (var number = 1; number <= error.Line && line is not null; number++)
            {
                line = ReadLine(reader, buffer, number);
            }

            return line is not null && _delimiter is { } delimiter
                ? new SourceExcerpt(line, Split(line, delimiter).ElementAtOrDefault(error.Column - 1).Start.Value)
                : null;
        }
        catch (Exception e) when (e is PriceFileException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Names the formats that are often saved under the name of a CSV file.</summary>
    private void RejectOtherFormats()
    {
        stream.Position = 0;
        using var reader = new StreamReader(stream, leaveOpen: true);
        var head = new char[64];
        var start = string.Concat(head.Take(reader.ReadBlock(head)).Where(character => !char.IsWhiteSpace(character)));
        var problem = start switch
        {
            ['{', '"' or '}', ..] or ['[', '{' or '[' or '"' or ']', ..] =>
                ConversionGuide.AppendTo("it is JSON, and only CSV and Parquet are read"),
            ['P', 'K', '\u0003', ..] => "it is a zip archive or a workbook; extract it, or save it as CSV",
            ['\u001f', '\ufffd', ..] => "it is compressed with gzip; decompress it",
            ['P', 'A', 'R', '1', '\u0015', ..] => "it is Parquet; give it a name that ends in .parquet",
            _ when start.Contains('\0', StringComparison.Ordinal) =>
                "it is not text, or is UTF-16 without a byte order mark; save it as \"CSV UTF-8\"",
            _ => null,
        };
        if (problem is not null)
        {
            throw new PriceFileException($"{file}: {problem}");
        }
    }

    /// <summary>Detects the delimiter. Returns false for a line that precedes the table.</summary>
    private bool TryBegin(string line)
    {
        var isPreamble = line.StartsWith('#') || line.StartsWith("sep=", StringComparison.Ordinal)
            || line.Contains("://", StringComparison.Ordinal);
        var index = isPreamble ? -1 : Array.FindIndex(Delimiters, delimiter => Split(line, delimiter).Count > 1);
        if (index < 0)
        {
            return false;
        }

        _delimiter = Delimiters[index];
        return true;
    }

    private string? ReadLine(StreamReader reader, char[] buffer, int number)
    {
        var length = 0;
        for (var next = reader.Read(); next >= 0; next = reader.Read())
        {
            if (next == '\r' && reader.Peek() == '\n')
            {
                continue;
            }

            if (next is '\n' or '\r')
            {
                return new string(buffer, 0, length);
            }

            if (length == buffer.Length)
            {
                throw CreateError(number, $"has more than {MaxLineLength} characters");
            }

            buffer[length++] = (char)next;
        }

        return length == 0 ? null : new string(buffer, 0, length);
    }

    private PriceFileException CreateError(int line, string problem) =>
        new($"{file}: line {line} {problem}") { Line = line };

    /// <summary>Returns whether a row has only delimiters, as a spreadsheet writes a row that was cleared.</summary>
    private static bool IsCleared(string line, List<Range> cells)
    {
        foreach (var cell in cells)
        {
            if (!Trim(line.AsSpan(cell)).IsEmpty)
            {
                return false;
            }
        }

        return true;
    }

    private static List<Range> Split(string line, char delimiter)
    {
        var cells = new List<Range>(16);
        var start = 0;
        var isQuoted = false;
        for (var i = 0; i < line.Length; i++)
        {
            if (line[i] == '"')
            {
                isQuoted = !isQuoted;
            }
            else if (line[i] == delimiter && !isQuoted)
            {
                cells.Add(start..i);
                start = i + 1;
            }
        }

        cells.Add(start..line.Length);
        return cells;
    }

    private static ReadOnlySpan<char> Trim(ReadOnlySpan<char> cell) => cell.Trim().Trim('"').Trim();
}
