namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>A column that a <see cref="ColumnFile"/> looks for in the header of a file.</summary>
/// <remarks>Headers are compared ignoring case, spaces, <c>-</c> and <c>_</c>.</remarks>
/// <param name="name">The standard header.</param>
/// <param name="aliases">Other headers with the same meaning.</param>
public sealed class FileColumn(string name, params string[] aliases)
{
    /// <summary>The standard header.</summary>
    public string Name => name;

    /// <summary>Whether a file may lack the column.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Whether the cells are identifiers, which say nothing about the decimal mark of the file.</summary>
    public bool IsIdentifier { get; init; }

    /// <summary>Whether the cells are dollars, although a header may not state that.</summary>
    /// <remarks>A header such as <c>debt</c> is then rejected beside <c>debt_usd</c>, because it may be tokens.
    /// </remarks>
    public bool IsInDollars { get; init; }

    /// <summary>A header without a unit, which names this column of dollars only in a file of two columns.</summary>
    /// <remarks>Explorers and query services use <c>amount</c> and <c>value</c> for tokens.</remarks>
    public string? BareHeader { get; init; }

    /// <summary>The standard header and its aliases.</summary>
    internal IEnumerable<string> Headers => aliases.Prepend(name);
}
