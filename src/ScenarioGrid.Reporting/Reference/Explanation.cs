using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>The reference page of a kind, parameter, port, statistic or unit.</summary>
/// <param name="Subject">The full name, such as "twap-oracle.window".</param>
/// <param name="Category">The category of the subject, such as "parameter" or "statistic".</param>
/// <param name="Summary">A short description. May be empty.</param>
/// <param name="Remarks">Equations, assumptions and sources. May be empty.</param>
/// <param name="Facts">Named properties, such as the unit, bounds and default.</param>
/// <param name="Tables">Tables of its members, such as parameters, slots and ports.</param>
public sealed record Explanation(
    string Subject, string Category, string Summary, IReadOnlyList<DocParagraph> Remarks, IReadOnlyList<Fact> Facts,
    IEnumerable<FactTable> Tables)
{
    /// <summary>An example in YAML, or null. That of a kind belongs under the key <c>scenario</c>.</summary>
    public string? Example { get; init; }

    /// <summary>The main members of a kind, or null for other subjects.</summary>
    public KindOverview? Overview { get; init; }
}

/// <summary>A named property on a reference page.</summary>
public sealed record Fact(string Name, FormattedValue Value)
{
    public static Fact FromText(string name, string text) => new(name, new FormattedValue(text, text));
}

/// <summary>A table of facts.</summary>
public sealed record FactTable(
    string Name, IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<FormattedValue>> Rows)
{
    /// <summary>Creates a table that contains only text.</summary>
    public static FactTable FromText(
        string name, IReadOnlyList<string> columns, IEnumerable<IReadOnlyList<string>> rows) =>
        new(name, columns, [.. rows.Select(ToValues)]);

    private static IReadOnlyList<FormattedValue> ToValues(IReadOnlyList<string> row) =>
        [.. row.Select(text => new FormattedValue(text, text))];
}
