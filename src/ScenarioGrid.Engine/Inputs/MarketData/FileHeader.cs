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

    /// <summary>Shorter names are one edit from unrelated ones, as <c>bid</c> is from <c>mid</c>.</summary>
    private const int MinMisspeltLength = 4;

    private readonly string[] _headers = row.ToArray();
    private readonly Dictionary<FileColumn, int> _indices = [];

    /// <summary>The headers as the file spells them.</summary>
    public IReadOnlyList<string> Headers => _headers;

    /// <summary>Returns the number of columns that the row names, and more if they include all required ones.</summary>
    public int Rank(IReadOnlyList<FileColumn> columns)
    {
        var named = columns.Where(column => _headers.Any(header => Matches(column, header))).ToList();
        var isComplete = named.Count > 0 && !columns.Except(named).Any(IsRequired);
        return named.Count + (isComplete ? columns.Count : 0);
    }

    /// <summary>Returns the index of each column that the file has, or null if the header has errors.</summary>
    public Dictionary<FileColumn, int>? Match(IReadOnlyList<FileColumn> columns)
    {
        var errorsBefore = problems.Count;
        var missing = columns.Where(column => !Find(column)).ToList();
        var unread = Enumerable.Range(0, _headers.Length)
            .Where(index => !_indices.ContainsValue(index) && !IsIgnored(_headers[index]))
            .ToList();
        var required = missing.FindAll(IsRequired);
        if (required.Count > 0)
        {
            var wanted = required.Select(column => names.Headers.GetValueOrDefault(column.Name, column.Name));
            ReportMissing($"the header lacks {List(wanted)}; it has {List(_headers)}. {names.Advice}", required);
            return null;
        }

        ReportDollarsWithoutUnit(unread);

        // A known header is no misspelling, even if another one was preferred to it.
        var accepted = columns.SelectMany(column => column.Headers).ToList();
        unread.RemoveAll(index =>
            !accepted.Exists(header => AreEqual(header, _headers[index])) && ReportIfMisspelt(index, missing));
        if (unread.Count > 0)
        {
            var known = string.Join(", ", columns.Select(column => column.Name));
            problems.Warn(file, row.Number, unread[0] + 1, "UNKNOWN_COLUMN",
                $"not read: {List(unread.Select(index => _headers[index]))}. The known columns are {known}. "
                    + names.Advice);
        }

        return problems.Count == errorsBefore ? _indices : null;
    }

    /// <summary>Reports that the file lacks columns, and explains any header that was refused in their place.</summary>
    /// <param name="message">The problem and its remedy.</param>
    /// <param name="columns">The missing columns, as far as they have a <see cref="FileColumn.BareHeader"/>.</param>
    public void ReportMissing(string message, IEnumerable<FileColumn> columns)
    {
        var position = 1;
        foreach (var column in columns)
        {
            var bare = Array.FindIndex(_headers, header => IsBare(column, header));
            if (bare >= 0 && !names.Headers.ContainsKey(column.Name))
            {
                position = bare + 1;

                // The usual advice, to name the column, would read tokens as dollars.
                message = $"{Diagnostic.Quote(_headers[bare])} has no unit and may be tokens. If so, multiply each by "
                    + $"its token's price. Give the column of dollars the header '{column.Name}'";
            }
        }

        problems.Add(file, row.Number, position, "MISSING_COLUMN", ConversionGuide.AppendTo(message));
    }

    /// <summary>Returns whether two headers are equal apart from case, spaces, separators and NumPy's '#'.</summary>
    public static bool AreEqual(string one, string other) =>
        Fold(one).Equals(Fold(other), StringComparison.OrdinalIgnoreCase);

    private static string Fold(string header) =>
        string.Concat(header.TrimStart('#').Where(c => c is not (' ' or '-' or '_')));

    private static bool IsBare(FileColumn column, string header) =>
        column.BareHeader is { } bare && AreEqual(bare, header);

    private static bool NamesUnit(string header) =>
        header.EndsWith("usd", StringComparison.OrdinalIgnoreCase)
        || header.EndsWith("tokens", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns whether a header is another one with dollars added, such as "Debt (USD)".</summary>
    private static bool AddsDollars(string header, string other)
    {
        var letters = string.Concat(header.Replace("$", "usd", StringComparison.Ordinal).Where(char.IsLetterOrDigit));
        string[] forms = [$"{other}Usd", $"{other}InUsd", $"{other}ValueUsd", $"{other}AmountUsd", $"usd{other}"];
        return Array.Exists(forms, form => AreEqual(form, letters));
    }

    private static string List(IEnumerable<string> headers)
    {
        var listed = headers.Take(MaxListed + 1)
            .Select((header, i) => i < MaxListed ? Diagnostic.Quote(header) : "...");
        return string.Join(", ", listed);
    }

    private bool IsRequired(FileColumn column) => !column.IsOptional || names.Headers.ContainsKey(column.Name);

    private bool IsIgnored(string header) => names.Ignored.Any(ignored => AreEqual(ignored, header));

    private bool Find(FileColumn column)
    {
        var found = Enumerable.Range(0, _headers.Length).Where(index => Matches(column, _headers[index])).ToList();
        if (found.Count == 0)
        {
            return false;
        }

        // Beside collateralUsd, collateral is usually in tokens. Beside sizeInTokens, size is usually in dollars.
        if (found.Exists(index => NamesUnit(_headers[index])))
        {
            found.RemoveAll(index => !NamesUnit(_headers[index]));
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

        var isKnown = column.Headers.Any(known => AreEqual(known, header))
            || (_headers.Length == 2 && IsBare(column, header));
        return isKnown && !IsIgnored(header) && !names.Headers.Values.Any(taken => AreEqual(taken, header));
    }

    /// <summary>Reports each column that would be read as dollars while the file has its dollars elsewhere.</summary>
    private void ReportDollarsWithoutUnit(List<int> unread)
    {
        foreach (var (column, index) in _indices)
        {
            var dollars = unread.FindIndex(other => AddsDollars(_headers[other], _headers[index]));
            if (dollars >= 0 && column.IsInDollars && !names.Headers.ContainsKey(column.Name))
            {
                var header = Diagnostic.Quote(_headers[index]);
                var message = $"{header} must be in dollars, but beside {Diagnostic.Quote(_headers[unread[dollars]])} "
                    + $"it may be tokens; keep only the column of dollars, under the header {header}. {names.Advice}";
                problems.Add(file, row.Number, index + 1, "AMBIGUOUS_UNIT", ConversionGuide.AppendTo(message));
                unread.RemoveAt(dollars);
            }
        }
    }

    /// <summary>Reports a header one edit from an optional column, whose values would otherwise be lost.</summary>
    private bool ReportIfMisspelt(int index, List<FileColumn> missing)
    {
        var near = missing.Select(column => column.Name)
            .Where(name => name.Length >= MinMisspeltLength && Suggestion.IsWithinOneEdit(Fold(_headers[index]), name));
        var suggestion = Suggestion.Text(_headers[index], near);
        if (suggestion.Length > 0)
        {
            problems.Add(file, row.Number, index + 1, "UNKNOWN_COLUMN",
                $"unknown column {Diagnostic.Quote(_headers[index])}{suggestion}. {names.Advice}".TrimEnd());
        }

        return suggestion.Length > 0;
    }
}
