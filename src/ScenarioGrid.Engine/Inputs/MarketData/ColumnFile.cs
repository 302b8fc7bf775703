using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>A forward-only reader of a CSV or Parquet file with named columns.</summary>
/// <remarks>Problems go to a <see cref="DiagnosticBag"/> with the file, the line and the number of the column. In a
/// Parquet file, the line is the number of the row. A method that reports an invalid cell returns null, so the caller
/// can continue and report all errors of the file at once.</remarks>
/// <example><code>
/// using var file = ColumnFile.Open(path, name, [Price, Depth], problems);
/// while (file?.Read() == true)
/// {
///     if (file.Positive(Price) is { } price) ...
/// }
/// </code></example>
public sealed class ColumnFile : IDisposable
{
    /// <summary>The number of errors after which the rest of a file is not read.</summary>
    public const int MaxErrors = 1000;

    /// <summary>The default limit on the number of rows.</summary>
    public const int DefaultMaxRows = 5_000_000;

    private readonly DiagnosticBag _problems;
    private readonly HeaderRank _rankHeader;
    private readonly TimeFormat _iso = TimeFormat.Iso();
    private readonly Dictionary<FileColumn, TimeFormat?> _timeFormats = [];
    private readonly int _errorsBefore;
    private readonly int _maxRows;
    private string _path = "";
    private Stream? _stream;
    private IEnumerator<SourceRow>? _rows;
    private FileHeader? _header;
    private IReadOnlyList<string> _headers = [];
    private Dictionary<FileColumn, int> _indices = [];
    private Lazy<NumberNotation> _notation = new(() => new(prefersPoint: true));
    private SourceRow _row;
    private int _rowCount;
    private bool _isUnreadable;

    private ColumnFile(string name, HeaderRank rankHeader, DiagnosticBag problems, int maxRows)
    {
        Name = name;
        _rankHeader = rankHeader;
        _problems = problems;
        _errorsBefore = problems.Count;
        _maxRows = maxRows;
    }

    /// <summary>The file's name in messages.</summary>
    public string Name { get; }

    /// <summary>The line of the current row, or of the header before the first <see cref="Read"/>.</summary>
    public int Line => _row.Number;

    /// <summary>Whether a row has been skipped, or reading has ended early, because of an error.</summary>
    public bool HasLostRows { get; private set; }

    /// <summary>Whether any error has been reported since the file was opened.</summary>
    public bool HasErrors => _problems.Count > _errorsBefore;

    /// <summary>Opens a file and matches its header. Returns null after reporting an error.</summary>
    /// <param name="path">The path of the file, which is read as Parquet if its name ends in <c>.parquet</c>.</param>
    /// <param name="name">The file's name in messages.</param>
    /// <param name="columns">All columns that the caller reads. Any other column causes a warning, or an error if it
    /// is one edit from an optional column that the file lacks.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    /// <param name="names">The user's names for columns, if any.</param>
    /// <param name="maxRows">The largest accepted number of rows.</param>
    public static ColumnFile? Open(
        string path, string name, IReadOnlyList<FileColumn> columns, DiagnosticBag problems,
        ColumnNames? names = null, int maxRows = DefaultMaxRows)
    {
        names ??= new ColumnNames();
        var file = new ColumnFile(
            name, head => new FileHeader(name, head[0], names, problems).Rank(columns), problems, maxRows);
        try
        {
            if (file.ReadHeader(path, columns, names))
            {
                return file;
            }
        }
        catch (Exception e) when (IsFileError(e))
        {
            file.Report(e);
        }

        file.Dispose();
        return null;
    }

    /// <summary>Returns a column's header as it is written, or its standard name if the file lacks it.</summary>
    public string Header(FileColumn column) =>
        _indices.TryGetValue(column, out var index) ? _headers[index] : column.Name;

    /// <summary>Returns whether the file has a column.</summary>
    public bool Has(FileColumn column) => _indices.ContainsKey(column);

    /// <summary>Moves to the next row. Returns false at the end, or after an error that prevents reading on.</summary>
    /// <remarks>A row with more or fewer cells than the header is an error.</remarks>
    /// <param name="mayBeEmpty">Whether a file without rows is valid.</param>
    public bool Read(bool mayBeEmpty = false)
    {
        try
        {
            while (_rows!.MoveNext())
            {
                _row = _rows.Current;
                _rowCount++;
                if (IsOverLimit())
                {
                    HasLostRows = true;
                    return false;
                }

                if (_row.Count == _headers.Count)
                {
                    return true;
                }

                HasLostRows = true;
                Error(null, "CELL_COUNT", $"the row has {_row.Count} cells, but the header has {_headers.Count}");
            }

            if (_rowCount == 0 && !mayBeEmpty)
            {
                Error(null, "EMPTY_FILE", "the file has a header but no rows");
            }
        }
        catch (Exception e) when (IsFileError(e))
        {
            Report(e);
        }

        return false;
    }

    /// <summary>Returns the text of a cell, which is empty if the file lacks the column.</summary>
    public string Text(FileColumn column)
    {
        try
        {
            return _indices.TryGetValue(column, out var index) ? _row.Cell(index) : "";
        }
        catch (PriceFileException e)
        {
            // A Parquet column is decoded when its first cell is read. No later row can be read either.
            Report(e);
            _rows!.Dispose();
            _rows = Enumerable.Empty<SourceRow>().GetEnumerator();
            _row = _row with { Cell = _ => "" };
            _isUnreadable = true;
            return "";
        }
    }

    /// <summary>Returns the text of a cell, or reports that it is empty and returns null.</summary>
    public string? RequiredText(FileColumn column)
    {
        var text = Text(column);
        return IsBlank(text) ? Missing<string>(column) : text;
    }

    /// <summary>Returns whether a cell is empty or null, or the file lacks the column.</summary>
    public bool IsEmpty(FileColumn column) => IsBlank(Text(column));

    /// <summary>Returns the finite number in a cell, or reports an error and returns null.</summary>
    /// <param name="column">The column.</param>
    /// <param name="ifEmpty">The value of an empty cell, or null if an empty cell is an error.</param>
    public double? Number(FileColumn column, double? ifEmpty = null)
    {
        var text = Text(column);
        return PriceText.IsAmbiguous(text) ? ParseSeparators(column, text) : Parse(column, text, ifEmpty);
    }

    /// <summary>Returns a number that is at least 0, or reports an error and returns null.</summary>
    /// <inheritdoc cref="Number" path="/param"/>
    public double? NonNegative(FileColumn column, double? ifEmpty = null)
    {
        var value = Number(column, ifEmpty);
        return value < 0 ? Invalid(column, "NEGATIVE_VALUE", "it must not be negative") : value;
    }

    /// <summary>Returns a number above 0, or reports an error and returns null.</summary>
    /// <inheritdoc cref="Number" path="/param"/>
    public double? Positive(FileColumn column, double? ifEmpty = null)
    {
        var value = Number(column, ifEmpty);
        return value <= 0 ? Invalid(column, "OUT_OF_RANGE", "it must be above 0") : value;
    }

    /// <summary>Returns a fraction from 0 to 1, written as 0.8 or 80%, or reports an error and returns null.</summary>
    /// <inheritdoc cref="Number" path="/param"/>
    public double? Fraction(FileColumn column, double? ifEmpty = null)
    {
        var text = Text(column);
        var value = text is [_, .., '%'] ? Parse(column, text[..^1], null) / 100 : Parse(column, text, ifEmpty);
        return value is < 0 or > 1
            ? Invalid(column, "OUT_OF_RANGE", "write a fraction from 0 to 1, such as 0.8 for 80 % or 8000 bps")
            : value;
    }

    /// <summary>Returns the time in a cell in seconds since 1970, or reports an error and returns null.</summary>
    /// <remarks>A time without an offset is in UTC. Dates that are ambiguous in the whole column are one error.
    /// </remarks>
    public double? Time(FileColumn column)
    {
        var text = Text(column);
        if (IsBlank(text))
        {
            return Missing<double?>(column);
        }

        if (_iso.Parse(text) is { } time)
        {
            return time.Seconds;
        }

        if (!_timeFormats.TryGetValue(column, out var format))
        {
            format = DetectTimeFormat(column);
            _timeFormats.Add(column, format);
        }

        const string Advice = "write a time such as 2024-03-01T14:30Z, and use one format in the whole column";
        return format is null
            ? null
            : format.Parse(text)?.Seconds ?? Invalid(column, "TIME_FORMAT", TimeFormat.Explain(text, Advice));
    }

    /// <summary>Reports an error in the current row.</summary>
    /// <param name="column">The column, or null if the error concerns the whole row.</param>
    /// <param name="code">The stable code.</param>
    /// <param name="message">The problem and its remedy.</param>
    public void Error(FileColumn? column, string code, string message)
    {
        if (!_isUnreadable)
        {
            _problems.Add(Name, Line, column is null ? 1 : _indices.GetValueOrDefault(column) + 1, code, message);
        }
    }

    /// <summary>Reports that the header lacks a column, and names the page that converts exports.</summary>
    /// <param name="message">The problem and its remedy.</param>
    /// <param name="columns">The missing columns, as far as they have a <see cref="FileColumn.BareHeader"/>.</param>
    public void ReportMissing(string message, params FileColumn[] columns) => _header!.ReportMissing(message, columns);

    /// <summary>Reports an error that quotes a cell of the current row, and returns null.</summary>
    public double? Invalid(FileColumn column, string code, string advice)
    {
        Error(column, code, $"{Header(column)} is {Diagnostic.Quote(Text(column))}; {advice}");
        return null;
    }

    public void Dispose()
    {
        _rows?.Dispose();
        _stream?.Dispose();
    }

    private static bool IsBlank(string text) =>
        text is "" or "<nil>" || text.Equals("null", StringComparison.OrdinalIgnoreCase);

    private static bool IsFileError(Exception e) =>
        e is PriceFileException or IOException or UnauthorizedAccessException;

    private bool ReadHeader(string path, IReadOnlyList<FileColumn> columns, ColumnNames names)
    {
        _path = RealPath.Resolve(path);
        _stream = PriceFile.Open(_path, Name);
        var source = PriceFile.CreateRowSource(Name, _stream, _rankHeader);
        _rows = source.ReadRows().GetEnumerator();
        if (!_rows.MoveNext())
        {
            var required = string.Join(',', columns.Where(column => !column.IsOptional).Select(column => column.Name));
            _problems.Add(Name, 1, 1, "EMPTY_FILE",
                ConversionGuide.AppendTo($"the file has no table; it needs a header such as {required}"));
            return false;
        }

        _row = _rows.Current;
        _header = new FileHeader(Name, _row, names, _problems);
        _headers = _header.Headers;
        _indices = _header.Match(columns) ?? [];

        if (source is CsvRows)
        {
            _notation = new(() => ReadNotation(source.PrefersDecimalPoint));
        }

        // A file without the expected columns may be another file that contains secrets.
        if (source is CsvRows csv && _indices.Count > 0)
        {
            _problems.AddSource(Name, error => csv.FindExcerpt(_path, error));
        }

        return !HasErrors;
    }

    /// <summary>Passes the rows below the header to a detection, which reads as few of them as it needs.</summary>
    private void Reread(Action<IEnumerable<SourceRow>> examine)
    {
        try
        {
            using var stream = PriceFile.Open(_path, Name);
            examine(PriceFile.CreateRowSource(Name, stream, _rankHeader).ReadRows().Skip(1));
        }
        catch (Exception e) when (IsFileError(e))
        {
            // The main pass reports the error when it reaches it. The rows before it have given their evidence.
        }
    }

    /// <summary>Only a number with a comma or an ambiguous point requires this.</summary>
    private NumberNotation ReadNotation(bool prefersPoint)
    {
        var notation = new NumberNotation(prefersPoint);
        Reread(rows => notation.Examine(rows, _indices));
        return notation;
    }

    /// <summary>Returns the format of a column's times that are not in ISO 8601, or null after reporting an error.
    /// </summary>
    private TimeFormat? DetectTimeFormat(FileColumn column)
    {
        var formats = TimeFormat.Detect([Text(column)]);
        Reread(rows =>
        {
            var cells = rows.Where(row => row.Count == _headers.Count).Select(row => row.Cell(_indices[column]));
            formats = TimeFormat.Detect(cells.Where(cell => !IsBlank(cell) && _iso.Parse(cell) is null));
        });
        if (formats.Count > 1)
        {
            var names = string.Join(" or ", formats.Select(format => format.Name));
            Invalid(column, "TIME_FORMAT", $"the dates of this column can be {names}; write them like 2024-03-01");
        }

        return formats is [var format] ? format : null;
    }

    private bool IsOverLimit()
    {
        if (_rowCount > _maxRows)
        {
            Error(null, "TOO_MANY_ROWS", FormattableString.Invariant($"the file has more than {_maxRows:N0} rows"));
            return true;
        }

        if (_problems.Count - _errorsBefore >= MaxErrors)
        {
            Error(null, "TOO_MANY_ERRORS", "the rest of the file was not read");
            return true;
        }

        return false;
    }

    private double? Parse(FileColumn column, string text, double? ifEmpty)
    {
        if (IsBlank(text))
        {
            return ifEmpty ?? Missing<double?>(column);
        }

        var isPlain = double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value);
        return isPlain ? RequireFinite(column, value) : ParseSeparators(column, text.Trim());
    }

    /// <summary>Parses a number whose value depends on the decimal mark of the file.</summary>
    private double? ParseSeparators(FileColumn column, string text)
    {
        // A currency sign is refused, because the column may have another unit.
        var (withPoint, withComma) = text is [(>= '0' and <= '9') or '-' or '+', ..]
            ? (PriceText.Parse(text, '.'), PriceText.Parse(text, ','))
            : default;
        if (Nullable.Equals(withPoint, withComma))
        {
            return RequireFinite(column, withPoint);
        }

        var hasTwoValues = withPoint.HasValue && withComma.HasValue;
        var notation = _notation.Value;
        var value = (hasTwoValues ? notation.ChooseMark(text, _indices[column]) : notation.FindDecimalMark()) switch
        {
            '.' => withPoint,
            ',' => withComma,
            _ => null,
        };
        if (value.HasValue)
        {
            return RequireFinite(column, value);
        }

        var whole = string.Concat(text.Where(character => character is not ('.' or ',')));
        return Invalid(column, "NOT_A_NUMBER", hasTwoValues
            ? $"that is ambiguous; write {whole} if its mark is a thousands separator, and {text}0 if it is not"
            : "write all numbers of the file with the same decimal mark, and without thousands separators");
    }

    // Adding 0 turns -0 into 0.
    private double? RequireFinite(FileColumn column, double? number) => number is { } value && double.IsFinite(value)
        ? value + 0.0
        : Invalid(column, "NOT_A_NUMBER", "write a finite number without a unit, such as 1500 or 0.25");

    private T? Missing<T>(FileColumn column)
    {
        Error(column, "MISSING_VALUE", $"{Header(column)} is empty; every row needs a value");
        return default;
    }

    private void Report(Exception e)
    {
        HasLostRows = true;
        var prefix = Name + ": ";
        var message = e.Message.StartsWith(prefix, StringComparison.Ordinal) ? e.Message[prefix.Length..] : e.Message;
        _problems.Add(Name, (e as PriceFileException)?.Line ?? Math.Max(1, Line), 1, "UNREADABLE_FILE", message);
    }
}
