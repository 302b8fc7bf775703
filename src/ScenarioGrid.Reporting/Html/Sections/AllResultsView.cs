using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The table of all evaluated configurations.</summary>
public sealed class AllResultsView(ReportData data) : SectionView<AllResultsSection, AllResultsView>("data", "Data")
{
    private const int MaxRows = 2000;

    public override string Title => "All configurations";

    public string Caption => $"Show {Math.Min(MaxRows, data.Cells.Count):N0} of {data.Cells.Count:N0} configurations";

    public IEnumerable<ConfigurationRow> Rows =>
        data.Cells.Take(MaxRows).Select(cell => ConfigurationRow.Create(data, cell));

    public string? OmittedRowsNote =>
        data.Cells.Count > MaxRows ? $"{data.Cells.Count - MaxRows:N0} configurations are not shown." : null;
}
