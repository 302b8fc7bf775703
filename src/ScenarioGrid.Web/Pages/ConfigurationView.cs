using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the details of one configuration in the explorer.</summary>
public sealed class ConfigurationView
{
    private readonly ExplorerModel _model;
    private readonly ReportData _data;
    private readonly EvaluatedCell _cell;

    internal ConfigurationView(ExplorerModel model, EvaluatedCell cell)
    {
        _model = model;
        _data = model.Data;
        _cell = cell;
    }

    public long Cell => _cell.Index;

    public bool HasStressCases => _data.Campaign.StressCases.All.Count > 0;

    /// <summary>The badge of the recommendation, the current configuration or a preset, otherwise null.</summary>
    public BadgeView? Status
    {
        get
        {
            if (_data.Recommendation?.Cell.Index == Cell)
            {
                return BadgeView.FromStatus(_data, Cell);
            }

            return _cell.Name is { } name ? new BadgeView(name) : null;
        }
    }

    public BadgeView? Verdict => CreateVerdict(_cell);

    public string StressSummary
    {
        get
        {
            if (_data.Campaign.Limits.Count == 0 || _cell.StressCases.Count == 0 || _cell.AwaitsChecks)
            {
                return "";
            }

            var summary = $"It passes {ConfigurationText.DescribePassedCases(_cell)}";
            return _cell.StressCases.FirstOrDefault(result => result.Fails) is { } failure
                ? $"{summary}, and fails with {StressCaseText.GetPhrase(_data.Campaign, failure.Name)}."
                : $"{summary}.";
        }
    }

    public IReadOnlyList<SettingRow> Settings => field ??= [.. _data.Axes.Select(CreateSettingRow)];

    /// <summary>The objectives, followed by the limits.</summary>
    public IEnumerable<ResultRow> Results
    {
        get
        {
            var campaign = _data.Campaign;
            foreach (var (i, objective) in campaign.Objectives.Index())
            {
                yield return CreateResultRow(i, objective.Measure, objective.Statistic, objective.Verb);
            }

            foreach (var (i, limit) in campaign.Limits.Index())
            {
                var bound = Figures.FormatExact(limit.Limit, campaign.GetUnit(limit.Measure, limit.Statistic));
                var row = CreateResultRow(
                    campaign.Objectives.Count + i, limit.Measure, limit.Statistic, $"{limit.Symbol} {bound}");
                yield return row with { Verdict = BadgeView.FromLimit(_cell, _cell.Limits[i].Verdict) };
            }
        }
    }

    /// <summary>
    /// The effect of moving to this configuration from the current one, each preset and the recommendation.
    /// </summary>
    public IReadOnlyList<ComparisonRow> Baselines => field ??=
    [
        .. _data.NamedCells.Append(_data.Recommendation?.Cell).OfType<EvaluatedCell>().DistinctBy(other => other.Index)
            .Where(other => other.Index != Cell).Select(CreateBaselineRow),
    ];

    /// <summary>The effect of moving from this configuration to each of its neighbours.</summary>
    public IReadOnlyList<ComparisonRow> Neighbours =>
        field ??= [.. _model.GetNeighbours(_cell).Select(CreateNeighbourRow)];

    private BadgeView? CreateVerdict(EvaluatedCell cell) =>
        _data.Campaign.Limits.Count == 0 ? null : BadgeView.FromCell(cell);

    private SettingRow CreateSettingRow(Axis axis, int index)
    {
        var label = axis.Label;
        var value = _data.Label(index, _cell.Settings[index]);
        if (_data.Campaign.Current is not { } number || number == Cell || _data.FindCell(number) is not { } current)
        {
            return new SettingRow(label, value, Current: null);
        }

        var isSame = current.Settings[index] == _cell.Settings[index];
        return new SettingRow(label, value, isSame ? "same" : _data.Label(index, current.Settings[index]));
    }

    private ResultRow CreateResultRow(int index, int measure, string statistic, string criterion)
    {
        var estimate = _model.GetCriteria(Cell)[index];
        var unit = _data.Campaign.GetUnit(measure, statistic);
        var label = Prose.Capitalise(MeasureLabels.Get(_data.Campaign, measure, statistic));
        var limits = Figures.GetLimits(_data.Campaign, measure, statistic);
        var value = new EstimateView(
            Figures.Format(estimate.Value, unit, limits), Figures.FormatInterval(estimate, unit, limits));
        return new ResultRow(label, value, criterion);
    }

    private ComparisonRow CreateBaselineRow(EvaluatedCell other) =>
        Compare(other.Index, _data.Campaign.GetCellName(other.Index) ?? _data.ChoiceName, from: other, to: _cell);

    private ComparisonRow CreateNeighbourRow(EvaluatedCell other) =>
        Compare(other.Index, $"{other.Index}", from: _cell, to: other) with { Verdict = CreateVerdict(other) };

    private ComparisonRow Compare(long linkedCell, string label, EvaluatedCell from, EvaluatedCell to)
    {
        var changes = ObjectiveChange.Compare(from, to, _data.Frontier.Objectives)
            .Select((change, i) => ChangeView.Create(_data, i, to.Objectives[i], change));
        var changedSettings = ConfigurationText.DescribeDifferences(_data, to, from);
        return new ComparisonRow(linkedCell, label, changedSettings, _data.ObjectiveLabels.Zip(changes));
    }

    public sealed record SettingRow(string Label, string Value, string? Current);

    public sealed record ResultRow(string Label, EstimateView Estimate, string Criterion, BadgeView? Verdict = null);

    public sealed record ComparisonRow(
        long Cell,
        string Label,
        string ChangedSettings,
        IEnumerable<(string Name, ChangeView Change)> Objectives,
        BadgeView? Verdict = null);
}
