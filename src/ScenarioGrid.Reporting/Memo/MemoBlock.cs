using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>One section of a <see cref="DecisionMemo"/>: tables followed by notes.</summary>
/// <param name="Id">A stable identifier in lower case, for links.</param>
/// <param name="Title">The heading.</param>
/// <param name="Tables">The tables. Each has at least one row.</param>
/// <param name="Notes">The notes, most important first.</param>
public sealed record MemoBlock(string Id, string Title, IReadOnlyList<MemoTable> Tables, IReadOnlyList<MemoNote> Notes)
{
    /// <summary>A block without content.</summary>
    public static MemoBlock Empty { get; } = new("", "", [], []);

    /// <summary>True if the block has no content and is left out.</summary>
    public bool IsEmpty => Tables.Count == 0 && Notes.Count == 0;
}

/// <summary>A labelled remark of a few short sentences.</summary>
/// <param name="Label">One to three words, such as "Nearest failure".</param>
/// <param name="Text">The sentences.</param>
public sealed record MemoNote(string Label, string Text)
{
    /// <summary>A shell command that follows the text, or null.</summary>
    public string? Command { get; init; }
}

/// <summary>A table of formatted values. The first column names the rows.</summary>
/// <param name="Columns">The columns.</param>
/// <param name="Rows">The rows, most important first.</param>
public sealed record MemoTable(IReadOnlyList<MemoColumn> Columns, IReadOnlyList<MemoRow> Rows);

/// <summary>A column of a <see cref="MemoTable"/>.</summary>
/// <param name="Heading">The heading.</param>
/// <param name="IsNumeric">True if the values are aligned to the right.</param>
public sealed record MemoColumn(string Heading, bool IsNumeric = false)
{
    /// <summary>True if a narrow layout may leave the column out.</summary>
    public bool IsOptional { get; init; }
}

/// <summary>A row of a <see cref="MemoTable"/>.</summary>
/// <param name="Values">One value per column.</param>
public sealed record MemoRow(IReadOnlyList<MemoValue> Values)
{
    /// <summary>The number of the cell that the row describes, for links. It is null for other rows.</summary>
    public long? Cell { get; init; }
}

/// <summary>One entry of a <see cref="MemoTable"/>.</summary>
/// <param name="Text">The text, which is complete without colour. It may be empty.</param>
/// <param name="Verdict">The verdict by which to colour the text, or null for none.</param>
public sealed record MemoValue(string Text, Verdict? Verdict = null);
