using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The verdict of the run, the executive summary and the objectives of the recommendation.</summary>
public sealed class VerdictView(ReportData data, ChartSet charts)
    : SectionView<VerdictSection, VerdictView>("verdict", "Verdict")
{
    public override string Title => VerdictText.GetHeadline(data);

    public override string Style => data.Assessment.Status switch
    {
        RunStatus.Pass => "verdict pass",
        RunStatus.Fail => "verdict fail",
        _ => "verdict",
    };

    public IEnumerable<string> Summary => DecisionMemo.Create(data).Verdict;

    /// <summary>One tile per objective, or null without a recommendation.</summary>
    public IEnumerable<Tile>? Tiles => data.Recommendation?.Cell.Objectives.Select(CreateTile);

    public FigureView? Chart => FigureView.Find(charts, "verdicts");

    public int ErrorCount => data.Frontier.Failed.Count;

    public int ResultCount => data.Outcome.Results.Count;

    private Tile CreateTile(Estimate estimate, int index)
    {
        var objective = data.Campaign.Objectives[index];
        var unit = data.Campaign.GetUnit(objective.Measure, objective.Statistic);
        var scope = data.Campaign.StressCases.IsUserDefined ? "mean of base and stress cases, " : "";
        return new Tile(
            $"{objective.Axis}",
            QuantityFormatter.Format(estimate.Value, unit),
            DefinitionsView.LinkTo(data.Campaign, objective.Measure, objective.Statistic),
            $"{scope}95 %: {ReportData.FormatInterval(estimate, unit)}");
    }

    public sealed record Tile(string Objective, string Value, LinkView Measure, string Interval);
}
