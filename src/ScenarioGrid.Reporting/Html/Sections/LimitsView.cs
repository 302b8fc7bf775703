using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The result of each limit in the base case.</summary>
public sealed class LimitsView(ReportData data) : SectionView<LimitsSection, LimitsView>("limits", menuLabel: null)
{
    public override string Title => "Limits";

    public override bool HasContent => data.Reported is not null && data.Campaign.Limits.Count > 0;

    public IEnumerable<Table> Tables => data.CellsWithLimitTables.Select(CreateTable);

    public bool HasUndecidedLimit =>
        data.CellsWithLimitTables.SelectMany(cell => cell.Limits).Any(limit => limit.Verdict == Verdict.Undecided);

    private Table CreateTable(EvaluatedCell cell)
    {
        var limitRows = VerdictText.GetLimitRows(data, cell);
        var total = data.Cells.Count;
        BadgeView GetBadge(LimitRow line) => BadgeView.FromLimit(data, cell, line.Verdict);
        var rows = limitRows.Zip(data.Campaign.Limits, (line, limit) => new Row(
            DefinitionsView.LinkTo(data.Campaign, limit.Measure, limit.Statistic),
            line.Text,
            new EstimateView(line.Value, line.Interval),
            GetBadge(line),
            $"{line.Passing} of {total}"));
        return new Table($"In {cell.Title}: {data.FormatSettings(cell.Settings)}.", [.. rows]);
    }

    public sealed record Table(string Caption, IReadOnlyList<Row> Rows);

    public sealed record Row(LinkView Measure, string Limit, EstimateView Estimate, BadgeView Verdict, string Passing);
}
