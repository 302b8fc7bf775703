namespace ScenarioGrid.Client.Contracts;

/// <summary>A page of a campaign's log.</summary>
/// <param name="Lines">The log entries, oldest first.</param>
/// <param name="Next">The position at which the next page starts.</param>
public sealed record LogDocument(IReadOnlyList<LogLineDocument> Lines, long Next) : ApiDocument
{
    /// <summary>Creates the document for a page.</summary>
    public static LogDocument From(LogPage page) => new(
        [.. page.Lines.Select(l => new LogLineDocument(DateTimeOffset.FromUnixTimeMilliseconds(l.Ms), l.Text))],
        page.Next);

    /// <summary>Converts the document back to a page.</summary>
    public LogPage ToPage() => new([.. Lines.Select(l => new LogLine(l.Time.ToUnixTimeMilliseconds(), l.Text))], Next);
}

/// <summary>An entry in a campaign's log.</summary>
public sealed record LogLineDocument(DateTimeOffset Time, string Text);
