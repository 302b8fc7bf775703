using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>What there is to say of one thing: a kind, a parameter, a port, a statistic, a unit.</summary>
/// <param name="Subject">Its full name: "twap-oracle.window".</param>
/// <param name="What">What it is: "parameter", "statistic".</param>
/// <param name="Summary">What it means, in a sentence or two; may be empty.</param>
/// <param name="Remarks">Equations, assumptions, sources; may be empty.</param>
/// <param name="Facts">Named facts: unit, bounds, default.</param>
/// <param name="Tables">Tables of its parts: parameters, slots, ports.</param>
public sealed record Explanation(
    string Subject, string What, string Summary, IReadOnlyList<DocParagraph> Remarks, IReadOnlyList<Fact> Facts,
    IReadOnlyList<FactTable> Tables);

/// <summary>A named fact with its value for programs and its words for people.</summary>
public sealed record Fact(string Name, FormattedValue Value)
{
    public static Fact Of(string name, string text) => new(name, new FormattedValue(text, text));
}

/// <summary>A table of facts.</summary>
public sealed record FactTable(
    string Name, IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<FormattedValue>> Rows)
{
    /// <summary>A table of plain texts.</summary>
    public static FactTable Of(string name, IReadOnlyList<string> columns, IEnumerable<IReadOnlyList<string>> rows) =>
        new(name, columns,
            [.. rows.Select(r => (IReadOnlyList<FormattedValue>)[.. r.Select(t => new FormattedValue(t, t))])]);
}
