using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The selection of one market's rows from a file that may hold several markets and times.</summary>
/// <remarks>A label column, such as the asset, must have a single value unless its key selects one.</remarks>
internal sealed class RowSelection
{
    /// <summary>The length of a day in seconds.</summary>
    public const double Day = 86_400;

    /// <summary>The key that selects a day or an instant.</summary>
    public static readonly DataKey TimeKey = new("time", "the UTC day or the instant whose rows are used");

    /// <summary>The column with the time of a row.</summary>
    public static readonly FileColumn TimeColumn = new("time", "timestamp", "date") { IsOptional = true };

    private const int MaxListed = 12;

    private readonly DataFileKeys _keys;
    private readonly ColumnFile _file;
    private readonly Label[] _labels;
    private readonly double _from = double.NegativeInfinity;
    private readonly double _until = double.PositiveInfinity;
    private int _selectedCount;

    /// <param name="keys">The options of the file.</param>
    /// <param name="file">The file, before its first row.</param>
    /// <param name="labels">The label columns, each with the key that selects one of its values.</param>
    public RowSelection(DataFileKeys keys, ColumnFile file, params (DataKey Key, FileColumn Column)[] labels)
    {
        _keys = keys;
        _file = file;
        _labels = [.. labels.Select(label => new Label(label.Key, label.Column, keys.Text(label.Key)))];
        foreach (var (key, column) in labels.Append((TimeKey, TimeColumn)).Where(label => !file.Has(label.Item2)))
        {
            keys.Reject($"{file.Name} has no column {column.Name}", key);
        }

        if (keys.Text(TimeKey) is not { } text)
        {
            return;
        }

        if (TimeFormat.Iso().Parse(text) is not { } time)
        {
            keys.Error(TimeKey, "TIME_FORMAT", $"time is {Diagnostic.Quote(text)}; write a day such as 2026-05-21, or "
                + "an instant such as 2026-05-21T10:04:10Z");
            return;
        }

        _from = time.Seconds;
        _until = _from + (text.Contains(':', StringComparison.Ordinal) ? 1 : Day);
    }

    /// <summary>The time of the current row in seconds since 1970, or 0 if the file has no times.</summary>
    public double Time { get; private set; }

    /// <summary>Moves to the next selected row. Returns false at the end.</summary>
    public bool Read()
    {
        while (_file.Read())
        {
            if (Array.TrueForAll(_labels, label => label.Accepts(_file)) && IsInPeriod())
            {
                _selectedCount++;
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the value of a label column in the selected rows, which is empty without the column.</summary>
    public string ValueOf(FileColumn column)
    {
        var label = Array.Find(_labels, label => label.Column == column)!;
        return label.Wanted ?? label.Found.Min ?? "";
    }

    /// <summary>Reports an empty or ambiguous selection after the last row. Returns true without errors.</summary>
    public bool Validate()
    {
        if (_keys.HasErrors)
        {
            return false;
        }

        if (Array.Find(_labels, label => !label.IsUnique) is { } label)
        {
            var found = string.Join(", ", label.Found.Take(MaxListed).Select(value => Diagnostic.Quote(value)));
            var problem = label.Wanted is null ? "several values" : $"no rows with {Diagnostic.Quote(label.Wanted)}";
            _keys.Error(label.Key, "ROW_SELECTION", $"{_file.Name} has {problem} in the column {label.Column.Name}; "
                + $"set {label.Key.Name} to one of {found}");
        }
        else if (_selectedCount == 0)
        {
            _keys.Error(TimeKey, "ROW_SELECTION", $"{_file.Name} has no rows for this market at this time");
        }

        return !_keys.HasErrors;
    }

    /// <summary>Keeps only the rows of the latest period, and warns if there are others.</summary>
    /// <param name="rows">The selected rows.</param>
    /// <param name="periodOf">Returns the start of the period to which a row belongs.</param>
    public List<T> KeepLatest<T>(List<T> rows, Func<T, double> periodOf)
    {
        var latest = rows.Max(periodOf);
        var kept = rows.FindAll(row => periodOf(row) == latest);
        if (kept.Count < rows.Count)
        {
            _keys.Warn("SEVERAL_TIMES", $"{_file.Name}: {rows.Count - kept.Count} rows before "
                + $"{PriceBars.FormatTime(latest)} UTC are not used; set time to choose the rows");
        }

        return kept;
    }

    private bool IsInPeriod()
    {
        Time = _file.Has(TimeColumn) ? _file.Time(TimeColumn) ?? double.NaN : 0;
        return Time >= _from && Time < _until;
    }

    private sealed record Label(DataKey Key, FileColumn Column, string? Wanted)
    {
        /// <summary>The values in the rows that the earlier labels accept.</summary>
        public SortedSet<string> Found { get; } = new(StringComparer.OrdinalIgnoreCase);

        public bool IsUnique => Wanted is null ? Found.Count <= 1 : Found.Count == 0 || Found.Contains(Wanted);

        public bool Accepts(ColumnFile file)
        {
            var value = file.Text(Column);
            Found.Add(value);
            return Wanted is null || Wanted.Equals(value, StringComparison.OrdinalIgnoreCase);
        }
    }
}
