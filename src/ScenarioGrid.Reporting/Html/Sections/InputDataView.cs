using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The key figures of the data that the campaign read from files.</summary>
public sealed class InputDataView(ReportData data)
    : SectionView<InputDataSection, InputDataView>("input-data", "Input data")
{
    public override string Title => "Input data";

    public override bool HasContent => Inputs.Count > 0;

    public IReadOnlyList<InputDataSummary> Inputs { get; } = InputDataSummary.List(data.Campaign);
}
