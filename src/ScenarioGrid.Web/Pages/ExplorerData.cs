using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>The JSON document that explore.js loads. It has one column per quantity, and one value per configuration
/// in each column.</summary>
/// <remarks>Verdicts are encoded as one letter per configuration: p for pass, f for fail, u for undecided, and a
/// hyphen for not evaluated.</remarks>
internal sealed class ExplorerData(ExplorerModel model)
{
    private readonly ReportData _data = model.Data;
    private readonly Campaign _campaign = model.Data.Campaign;

    /// <summary>The cell number of each configuration.</summary>
    public IEnumerable<long> Cells => _data.Cells.Select(cell => cell.Index);

    public IEnumerable<Column> Settings => _data.Axes.Select(CreateSettingColumn);

    /// <summary>The objectives, followed by the other statistics that have limits.</summary>
    public IEnumerable<Column> Criteria
    {
        get
        {
            var criteria = _campaign.CriterionStatistics().ToList();
            return
                from entry in criteria.Index()
                where entry.Index < ObjectiveCount || criteria.IndexOf(entry.Item) == entry.Index
                select CreateCriterionColumn(
                    entry.Item.Measure, _campaign.Statistics[entry.Item.Statistic], entry.Index);
        }
    }

    public int ObjectiveCount => _campaign.Objectives.Count;

    public int LimitCount => _campaign.Limits.Count;

    public bool HasAttacks => _campaign.Instances.Any(instance => instance.Kind.IsAttack);

    /// <summary>The measures whose means the script loads on demand.</summary>
    public IEnumerable<OtherMeasure> Others
    {
        get
        {
            var included = _campaign.CriterionStatistics()
                .Where(criterion => _campaign.Statistics[criterion.Statistic] == "mean")
                .Select(criterion => criterion.Measure);
            return Enumerable.Range(0, model.MeanCount).Except(included).Select(CreateOtherMeasure)
                .OrderBy(measure => measure.Name, StringComparer.Ordinal);
        }
    }

    /// <summary>The stress cases in which at least one configuration was evaluated.</summary>
    public IEnumerable<StressCaseColumns> StressCases => _campaign.StressCases.All
        .Select((stressCase, number) => CreateStressCase(stressCase.Name, number)).OfType<StressCaseColumns>();

    /// <summary>The names of the current configuration and the presets, by cell number.</summary>
    public IReadOnlyDictionary<long, string> Names =>
        _data.NamedCells.ToDictionary(cell => cell.Index, cell => _campaign.GetCellName(cell.Index)!);

    /// <summary>The cell that the report recommends to keep or adopt, or null.</summary>
    public long? Recommended =>
        _data.Recommendation is { Action: not RecommendedAction.None } advice ? advice.Cell.Index : null;

    /// <summary>The price of each objective, as display units of the primary objective per display unit.</summary>
    public IEnumerable<double?> Worths => _campaign.Objectives.Zip(
        _data.ObjectiveUnits, (objective, unit) => objective.Worth * unit.Factor / _data.ObjectiveUnits[0].Factor);

    private static char EncodeVerdict(StressCaseResult? result) => result switch
    {
        null => '-',
        { IsInconclusive: true } => 'u',
        { IsAccepted: true } => 'p',
        _ => 'f',
    };

    private OtherMeasure CreateOtherMeasure(int measure) =>
        new(measure, $"{_campaign.Measures[measure].Name}.mean", MeasureLabels.Get(_campaign, measure, "mean"));

    private Column CreateSettingColumn(Axis axis, int index)
    {
        var column = ChartData.Column.Create(_data, index, _data.Cells);
        var values = _data.Cells.Select(cell => cell.Settings[index]);

        // Fractions keep the unit of the campaign file, so that 30 bps is not displayed as 0.3 %.
        if (column.Info.Labels is null && axis.Suffix.Suffix.Length > 0 && axis.Unit!.IsCompatibleWith(Fraction.Info))
        {
            var unit = new DisplayUnit(axis.Suffix.Factor, axis.Suffix.Suffix);
            return new Column(axis.Name, axis.Label, unit.Name, [.. values.Select(unit.Convert)]);
        }

        return new Column(axis.Name, axis.Label, column.Info.Unit, [.. values.Select(value => column.Place(value))])
        {
            Labels = column.Info.Labels,
        };
    }

    private Column CreateCriterionColumn(int measure, string statistic, int index)
    {
        var isObjective = index < ObjectiveCount;
        var values = _data.Cells.Select(cell => model.GetCriteria(cell.Index)[index].Value).ToArray();
        var unit = isObjective
            ? _data.ObjectiveUnits[index]
            : DisplayUnit.Choose(_campaign.GetUnit(measure, statistic), values);
        var limits = _campaign.Limits.Where(limit => limit.Measure == measure && limit.Statistic == statistic).ToList();
        var isHigherBetter = isObjective ? _campaign.Objectives[index].Maximise : !limits[0].IsUpper;
        var better = isHigherBetter ? "high" : "low";
        var id = $"{_campaign.Measures[measure].Name}.{statistic}";
        var label = MeasureLabels.Get(_campaign, measure, statistic);
        return new Column(id, label, unit.Name, [.. values.Select(unit.Convert)])
        {
            Better = isObjective && _campaign.Objectives[index].IsReportOnly ? null : better,
            Limits = [.. limits.Select(limit => unit.Convert(limit.Limit))],
        };
    }

    private StressCaseColumns? CreateStressCase(string name, int number)
    {
        var results = _data.Cells.Select(cell => cell.StressCases.FirstOrDefault(result => result.Name == name))
            .ToList();
        if (results.TrueForAll(result => result is null))
        {
            return null;
        }

        var verdicts = string.Concat(results.Select(EncodeVerdict));
        return new StressCaseColumns(number, StressCaseText.GetLabel(_data.Campaign, name), verdicts);
    }

    /// <summary>The values of one setting or statistic.</summary>
    /// <param name="Id">The name in the page's URL, such as "twap.window" or "vaults.badDebt.es99".</param>
    /// <param name="Name">The label.</param>
    /// <param name="Unit">The unit of the values.</param>
    /// <param name="Values">One value per configuration, or null where there is none.</param>
    internal sealed record Column(string Id, string Name, string Unit, IReadOnlyList<double?> Values)
    {
        /// <summary>The categories, if the values are indices into this list.</summary>
        public IReadOnlyList<string>? Labels { get; init; }

        /// <summary>The preferred direction: "low", "high" or null.</summary>
        public string? Better { get; init; }

        /// <summary>The limits on this statistic, in the same unit.</summary>
        public IReadOnlyList<double?> Limits { get; init; } = [];
    }

    /// <summary>The verdicts of all configurations in one stress case.</summary>
    internal sealed record StressCaseColumns(int Number, string Name, string Verdicts);

    /// <summary>A measure whose mean is neither an objective nor limited.</summary>
    internal sealed record OtherMeasure(int Number, string Id, string Name);
}
