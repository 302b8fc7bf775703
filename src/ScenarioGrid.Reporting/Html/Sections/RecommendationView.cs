using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The reasons for the recommendation, and a comparison with the alternatives.</summary>
public sealed class RecommendationView(ReportData data)
    : SectionView<RecommendationSection, RecommendationView>("recommendation", "Recommendation")
{
    public override string Title => Recommendation.Passes ? "Recommended configuration" : "Nearest to passing";

    public override bool HasContent => data.Recommendation is not null;

    public IEnumerable<string> Reasons => data.Reasons;

    public bool HasAlternatives => Alternatives.Count > 0;

    public IEnumerable<Row> Rows => Alternatives.Select(CreateRow).Prepend(CreateRecommendedRow());

    public IEnumerable<string> Comparisons => Alternatives.Select(data.Describe);

    private Recommendation Recommendation => data.Recommendation!;

    private List<RunnerUp> Alternatives =>
        field ??= [.. data.NamedAlternatives.Concat(Recommendation.RunnersUp).DistinctBy(other => other.Cell.Index)];

    private Row CreateRecommendedRow()
    {
        var cell = Recommendation.Cell;
        var values = cell.Means.Select((estimate, i) => new ChangeView(data.ObjectiveText(i, estimate.Value)));
        return CreateRow(cell, BadgeView.FromStatus(data, cell.Index), values);
    }

    private Row CreateRow(RunnerUp alternative)
    {
        var cell = alternative.Cell;
        var rank = Recommendation.RunnersUp.ToList().FindIndex(other => other.Cell == cell) + 1;
        var label = data.Campaign.GetCellName(cell.Index) ?? $"runner-up {rank}";
        var values = cell.Means.Select((estimate, i) => ChangeView.Create(data, i, estimate, alternative.Changes[i]));
        return CreateRow(cell, new BadgeView(label), values);
    }

    private Row CreateRow(EvaluatedCell cell, BadgeView label, IEnumerable<ChangeView> values) =>
        new(cell.Index, label, ConfigurationRow.FormatSettings(data, cell), data.ObjectiveLabels.Zip(values));

    public sealed record Row(
        long Cell,
        BadgeView Label,
        IEnumerable<(string Name, string Value)> Settings,
        IEnumerable<(string Name, ChangeView Change)> Objectives);
}
