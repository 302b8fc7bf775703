namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>The collector of a file's errors and warnings, so that all of them are reported in one run.</summary>
public sealed class DiagnosticBag
{
    /// <summary>Maximum number of errors shown. One more line reports how many are omitted.</summary>
    public const int MaxShown = 20;

    /// <summary>The number of errors at which <see cref="StopAfterManyErrors"/> stops.</summary>
    internal const int MaxErrors = 200;

    private readonly HashSet<Diagnostic> _errors = [];
    private readonly HashSet<Location> _errorLocations = [];
    private readonly HashSet<Location> _suppressed = [];

    private readonly HashSet<Diagnostic> _warnings = [];

    /// <summary>The warnings about instances, by their code and their text without the instance's name.</summary>
    private readonly Dictionary<(string Code, string Text), SharedWarning> _sharedWarnings = [];

    private readonly Dictionary<string, Func<Diagnostic, SourceExcerpt?>> _sources = [];
    private bool _stopsAtMaxErrors;
    private bool _hasStopped;

    /// <summary>Likely mistakes that do not prevent a run, ordered by location.</summary>
    public IReadOnlyList<Diagnostic> Warnings => [.. _warnings
        .Union(_sharedWarnings.Values.Select(shared => shared.Combine())).Order(Comparer<Diagnostic>.Create(Compare))];

    /// <summary>Number of distinct errors, including those that are not shown.</summary>
    public int Count => _errors.Count;

    /// <summary>True if at least one error was reported.</summary>
    public bool HasErrors => _errors.Count > 0;

    /// <summary>Returns true if a node already has an error, so that follow-on errors can be skipped.</summary>
    public bool HasErrorAt(ISourceLocation at) => _errorLocations.Contains(new Location(at.File, at.Line, at.Column));

    /// <summary>Adds an error at the location of a node.</summary>
    public void Add(ISourceLocation at, string code, string message) => Add(at.File, at.Line, at.Column, code, message);

    /// <summary>Adds an error, unless it is a duplicate or further errors at its location are suppressed.</summary>
    public void Add(string file, int line, int column, string code, string message) =>
        Add(new Diagnostic(file, line, column, code, message));

    /// <inheritdoc cref="Add(string, int, int, string, string)"/>
    public void Add(Diagnostic error)
    {
        ArgumentNullException.ThrowIfNull(error);
        var location = new Location(error.File, error.Line, error.Column);
        if (!_suppressed.Contains(location))
        {
            _errors.Add(error);
            _errorLocations.Add(location);
        }

        if (_stopsAtMaxErrors && _errors.Count >= MaxErrors)
        {
            throw new TooManyErrorsException();
        }
    }

    /// <summary>Runs some checks, and returns null as soon as there are <see cref="MaxErrors"/> errors.</summary>
    /// <remarks>An error is expensive, because its suggestion compares a name with all others.</remarks>
    internal T? StopAfterManyErrors<T>(Func<T?> check)
        where T : class
    {
        _stopsAtMaxErrors = true;
        try
        {
            return check();
        }
        catch (TooManyErrorsException)
        {
            _hasStopped = true;
            return null;
        }
        finally
        {
            _stopsAtMaxErrors = false;
        }
    }

    /// <summary>Adds a warning, which does not prevent the campaign from running.</summary>
    public void Warn(ISourceLocation at, string code, string message) =>
        Warn(at.File, at.Line, at.Column, code, message);

    /// <summary>Adds a warning at a location, unless it is a duplicate.</summary>
    public void Warn(string file, int line, int column, string code, string message) =>
        _warnings.Add(new Diagnostic(file, line, column, code, message));

    /// <summary>Adds a warning about an instance. Warnings that differ only in the instance become one.</summary>
    /// <param name="at">The location.</param>
    /// <param name="code">The name of the rule.</param>
    /// <param name="instance">The name of the instance.</param>
    /// <param name="describe">Returns the message for the name of an instance.</param>
    internal void WarnAbout(ISourceLocation at, string code, string instance, Func<string, string> describe)
    {
        var key = (code, describe(""));
        if (!_sharedWarnings.TryGetValue(key, out var shared))
        {
            shared = new SharedWarning(new Diagnostic(at.File, at.Line, at.Column, code, describe(instance)), []);
            _sharedWarnings.Add(key, shared);
        }

        shared.Instances.Add(instance);
    }

    /// <summary>
    /// Adds an error and suppresses later errors at the same location. For example, a key with a forbidden character is
    /// not reported again as an unknown key.
    /// </summary>
    public void AddRootCause(string file, int line, int column, string code, string message)
    {
        Add(file, line, column, code, message);
        _suppressed.Add(new Location(file, line, column));
    }

    /// <summary>
    /// Returns at most <see cref="MaxShown"/> errors, ordered by file, line and column. If there are more, a final
    /// entry with the code <c>MORE</c> gives their number.
    /// </summary>
    public IReadOnlyList<Diagnostic> Sorted()
    {
        var sorted = _errors.ToList();
        sorted.Sort(Compare);
        if (sorted.Count > MaxShown)
        {
            var next = sorted[MaxShown];
            var rest = sorted.Count - MaxShown;
            var message = rest == 1 ? "1 more problem is not shown" : $"{rest} more problems are not shown";
            sorted.RemoveRange(MaxShown, rest);
            sorted.Add(next with { Code = "MORE", Message = _hasStopped ? $"at least {message}" : message });
        }

        return sorted;
    }

    /// <summary>Formats the result of <see cref="Sorted"/> with one error per line.</summary>
    public override string ToString() => string.Join('\n', Sorted());

    /// <summary>Formats the errors for a terminal, each followed by its source line and a caret.</summary>
    /// <remarks>The result contains lines of input files, so it must not be sent to other users.</remarks>
    public string FormatWithSource() => string.Join('\n', Sorted().Select(
        error => FindExcerpt(error) is { } excerpt ? $"{error}\n{excerpt.Format(error.Line)}" : error.ToString()));

    /// <summary>Allows <see cref="FormatWithSource"/> to show the lines of a file.</summary>
    internal void AddSource(string file, Func<Diagnostic, SourceExcerpt?> findExcerpt) => _sources[file] = findExcerpt;

    private SourceExcerpt? FindExcerpt(Diagnostic error)
    {
        // An error that concerns a whole file is reported at its start.
        var hasNoLine = error is { Code: "MORE" } or { Line: 1, Column: 1, Code: not "UNKNOWN_KEY" };
        var excerpt = hasNoLine ? null : _sources.GetValueOrDefault(error.File)?.Invoke(error);

        // The value of an unknown key may belong to another program, and may be a secret.
        if (error.Code == "UNKNOWN_KEY" && excerpt is not null && excerpt.Offset < excerpt.Text.Length
            && excerpt.Text.IndexOf(':', Math.Max(0, excerpt.Offset)) is >= 0 and var colon)
        {
            excerpt = excerpt with { Text = $"{excerpt.Text[..colon]}: ..." };
        }

        // A URL can contain an API key.
        return excerpt is null || excerpt.Text.Contains("://", StringComparison.Ordinal) ? null : excerpt;
    }

    private static int Compare(Diagnostic a, Diagnostic b)
    {
        var order = string.CompareOrdinal(a.File, b.File);
        order = order != 0 ? order : a.Line.CompareTo(b.Line);
        order = order != 0 ? order : a.Column.CompareTo(b.Column);
        order = order != 0 ? order : string.CompareOrdinal(a.Code, b.Code);
        return order != 0 ? order : string.CompareOrdinal(a.Message, b.Message);
    }

    private sealed class TooManyErrorsException : Exception;

    private readonly record struct Location(string File, int Line, int Column);

    /// <summary>The warning about the first of several instances that have the same cause and remedy.</summary>
    private sealed record SharedWarning(Diagnostic First, List<string> Instances)
    {
        public Diagnostic Combine()
        {
            var others = Instances.Distinct().Skip(1).ToList() switch
            {
                [] => null,
                [var second] => second,
                [var second, var third] => $"{second} and {third}",
                [var second, var third, .. var rest] => $"{second}, {third} and {rest.Count} more",
            };
            return others is null ? First : First with { Message = $"{First.Message} (likewise {others})" };
        }
    }
}
