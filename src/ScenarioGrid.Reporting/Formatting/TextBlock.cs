namespace ScenarioGrid.Reporting.Formatting;

/// <summary>One section of a report: tables followed by notes.</summary>
/// <param name="Id">A stable identifier in lower case, for links.</param>
/// <param name="Title">The heading.</param>
/// <param name="Tables">The tables. Each has at least one row.</param>
/// <param name="Notes">The notes, most important first.</param>
public sealed record TextBlock(string Id, string Title, IReadOnlyList<TextTable> Tables, IReadOnlyList<TextNote> Notes)
{
    /// <summary>A block without content.</summary>
    public static TextBlock Empty { get; } = new("", "", [], []);

    /// <summary>True if the block has no content and is left out.</summary>
    public bool IsEmpty => Tables.Count == 0 && Notes.Count == 0;
}

/// <summary>A labelled remark of a few short sentences.</summary>
/// <param name="Label">One to three words, such as "Nearest failure".</param>
/// <param name="Text">The sentences.</param>
public sealed record TextNote(string Label, string Text)
{
    /// <summary>A shell command that follows the text, or null.</summary>
    public string? Command { get; init; }
}
