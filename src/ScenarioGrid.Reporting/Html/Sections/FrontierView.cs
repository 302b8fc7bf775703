using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The Pareto frontier as a chart and a table.</summary>
public sealed class FrontierView(ReportData data, ChartSet charts)
    : SectionView<FrontierSection, FrontierView>("frontier", "Frontier")
{
    private const int MaxRows = 100;

    public override string Title => "Pareto frontier";

    public bool HasFrontier => data.Recommendation is not null;

    public string StoppedNote => data.StoppedCount == 0
        ? ""
        : $"Configurations that clearly failed and stopped early ({data.StoppedCount}) are left out.";

    public int FrontierCount => data.Frontier.IsOnFrontier.Count(isOnFrontier => isOnFrontier);

    public int EvaluatedCount => data.Cells.Count - data.StoppedCount;

    public FigureView? Chart => FigureView.Find(charts, "pareto");

    public string TableTitle => data.NamedCells.Count == 0
        ? "Frontier and recommendation"
        : "Frontier, recommendation and named configurations";

    public IEnumerable<ConfigurationRow> Rows =>
        Listed.Take(MaxRows).Select(cell => ConfigurationRow.Create(data, cell));

    public string? OmittedRowsNote => Listed.Count > MaxRows
        ? $"Showing {MaxRows} of {Listed.Count}, by probability of being on the frontier. All are in cells.csv."
        : null;

    private List<EvaluatedCell> Listed => field ??=
    [
        .. data.Cells.Where(IsListed).OrderByDescending(IsRecommended).ThenByDescending(data.NamedCells.Contains)
            .ThenByDescending(cell => data.GetFrontierProbability(cell.Index)).ThenBy(cell => cell.Index),
    ];

    private bool IsRecommended(EvaluatedCell cell) => cell.Index == data.Recommendation?.Cell.Index;

    private bool IsListed(EvaluatedCell cell) =>
        data.IsOnFrontier(cell.Index) || IsRecommended(cell) || data.NamedCells.Contains(cell);
}
