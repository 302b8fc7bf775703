using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>One term of a proposal, with its formatted values.</summary>
internal sealed record SpecificationRow(string Label, string Current, string Proposed)
{
    /// <summary>The value after the first of several steps. It is empty for a change in one step.</summary>
    public string NextStep { get; init; } = "";

    /// <summary>Returns a list with the table of some terms, which is empty if there are none.</summary>
    public static IReadOnlyList<TextTable> Tabulate(IEnumerable<SpecificationRow> rows)
    {
        var table = new TableBuilder<SpecificationRow>(rows);
        table.AddText("Parameter", row => row.Label);
        table.AddFigures("Current", row => row.Current);
        table.AddFigures("Proposed", row => row.Proposed);
        table.AddFigures("Next step", row => row.NextStep);
        return table.Build();
    }
}
