using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The match between the header of a file and the columns that its reader expects.</summary>
/// <param name="file">The file's name for messages.</param>
/// <param name="row">The header.</param>
/// <param name="names">The user's names for columns.</param>
/// <param name="problems">The collector of errors and warnings.</param>
internal sealed class FileHeader(string file, SourceRow row, ColumnNames names, DiagnosticBag problems)
{
    private const int MaxListed = 12;

    private readonly string[] _headers = row.ToArray();
    private readonly Dictionary<FileColumn, int> _indices = [];

    /// <summary>The headers as the file spells them.</summary>
    public IReadOnlyList<string> Headers => _headers;

    /// <summary>Returns the index of each column that the file has, or null if the header has errors.</summary>
    public Dictionary<FileColumn, int>? Match(IReadOnlyList<FileColumn> columns)
    {
        var errorsBefore = problems.Count;
        var missing = columns.Where(column => !Find(column)).ToList();
        var unread = Enumerable.Range(0, _headers.Length)
            .Where(index => !_indices.ContainsValue(index) && !IsIgnored(_headers[index]))
            .ToList();
        var required = missing.FindAll(column => !column.IsOptional || names.Headers.ContainsKey(column.Name));
        if (required.Count > 0)
        {
            var wanted = required.Select(column => names.Headers.GetValueOrDefault(column.Name, column.Name));
            problems.Add(file, row.Number, 1, "MISSING_COLUMN",
                $"the header lacks {List(wanted)}; it has {List(_headers)}. {names.Advice}".TrimEnd());
            return null;
        }

        unread.RemoveAll(index => ReportIfMisspelt(index, missing));
        if (unread.Count > 0)
        {
            var known = string.Join(", ", columns.Select(column => column.Name));
            problems.Warn(file, row.Number, unread[0] + 1, "UNKNOWN_COLUMN",
                $"not read: {List(unread.Select(index => _headers[index]))}. The known columns are {known}. "
                    + names.Advice);
        }

        return problems.Count == errorsBefore ? _indices : null;
    }

    /// <summary>Returns whether two headers are equal apart from case, spaces and separators.</summary>
    public static bool AreEqual(string one, string other) =>
        Fold(one).Equals(Fold(other), StringComparison.OrdinalIgnoreCase);

    private static string Fold(string header) => string.Concat(header.Where(c => c is not (' ' or '-' or '_')));

    private static string List(IEnumerable<string> headers)
    {
        var listed = headers.Take(MaxListed + 1)
            .Select((header, i) => i < MaxListed ? Diagnostic.Quote(header) : "...");
        return string.Join(", ", listed);
    }

    private bool IsIgnored(string header) => names.Ignored.Any(ignored => AreEqual(ignored, header));

    private bool Find(FileColumn column)
    {
        var found = Enumerable.Range(0, _headers.Length).Where(index => Matches(column, _headers[index])).ToList();
        if (found.Count == 0)
        {
            return false;
        }

        if (found.Count > 1)
        {
            problems.Add(file, row.Number, found[1] + 1, "DUPLICATE_COLUMN",
                $"{List(found.Select(index => _headers[index]))} all name the column '{column.Name}'; keep one. "
                    + names.Advice);
        }
        else if (_indices.ContainsValue(found[0]))
        {
            problems.Add(file, row.Number, found[0] + 1, "DUPLICATE_COLUMN",
                $"{Diagnostic.Quote(_headers[found[0]])} is named for two columns; name it for one");
        }

        _indices[column] = found[0];
        return true;
    }

    private bool Matches(FileColumn column, string header)
    {
        if (names.Headers.TryGetValue(column.Name, out var named))
        {
            return AreEqual(named, header);
        }

        return column.Headers.Any(known => AreEqual(known, header)) && !IsIgnored(header)
            && !names.Headers.Values.Any(taken => AreEqual(taken, header));
    }

    /// <summary>Reports a header that resembles an optional column, whose values would otherwise be lost.</summary>
    private bool ReportIfMisspelt(int index, List<FileColumn> missing)
    {
        var suggestion = Suggestion.Text(_headers[index], missing.Select(column => column.Name));
        if (suggestion.Length > 0)
        {
            problems.Add(file, row.Number, index + 1, "UNKNOWN_COLUMN",
                $"unknown column {Diagnostic.Quote(_headers[index])}{suggestion}. {names.Advice}".TrimEnd());
        }

        return suggestion.Length > 0;
    }
}
