using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Records;

/// <summary>The meaning of every value in the results of a run. With it, they can be read without any kind.</summary>
/// <remarks>A run stores it as <c>columns.json</c>. Its properties and those of its parts keep their names, and a new
/// one must allow null, which is what earlier files give it.</remarks>
/// <param name="Seed">The seed, on which the points of a sampled design and the pairing of paths depend.</param>
/// <param name="Paths">The number of paths per configuration.</param>
/// <param name="Measures">The measures, in the order of a result's estimates.</param>
/// <param name="Statistics">The statistics of each measure, in that order.</param>
/// <param name="Sweep">The configurations.</param>
public sealed record RunColumns(
    ulong Seed, int Paths, IReadOnlyList<MeasureColumn> Measures, IReadOnlyList<string> Statistics, SweepColumns Sweep)
{
    /// <summary>Copies everything but the caches.</summary>
    private RunColumns(RunColumns other)
    {
        (Seed, Paths, Measures, Statistics, Sweep) = other;
        Objectives = other.Objectives;
        Limits = other.Limits;
        Uncertainties = other.Uncertainties;
        BaseValues = other.BaseValues;
        StressCases = other.StressCases;
    }

    /// <summary>The objectives.</summary>
    public IReadOnlyList<CriterionColumn> Objectives { get; init; } = [];

    /// <summary>The limits.</summary>
    public IReadOnlyList<CriterionColumn> Limits { get; init; } = [];

    /// <summary>The settings that vary between stress cases.</summary>
    public IReadOnlyList<SettingColumn> Uncertainties { get; init; } = [];

    /// <summary>Their values in the base case.</summary>
    public IReadOnlyList<double> BaseValues { get; init; } = [];

    /// <summary>The stress cases, in the order of a result's.</summary>
    public IReadOnlyList<StressCase> StressCases { get; init; } = [];

    /// <summary>The objectives and then the limits, which is the order of a stress case's estimates.</summary>
    [JsonIgnore]
    public IReadOnlyList<CriterionColumn> Criteria => field ??= [.. Objectives, .. Limits];

    /// <summary>The settings of the configurations, by cell number.</summary>
    [JsonIgnore]
    public CellGrid Grid => field ??= new CellGrid(Rule, Seed);

    /// <summary>The size of a serialised result, in bytes.</summary>
    [JsonIgnore]
    public int ResultBytes => CellResult.GetByteCount(
        Measures.Count * Statistics.Count, StressCases.Count, Criteria.Count, Criteria.Count);

    private Sweep Rule => field ??= Sweep.ToSweep();

    private Dictionary<string, int> MeasureIndices => field ??= Measures.Index()
        .DistinctBy(measure => measure.Item.Name).ToDictionary(measure => measure.Item.Name, measure => measure.Index);

    /// <summary>Describes the results of a campaign.</summary>
    public static RunColumns From(Campaign campaign)
    {
        MeasureColumn[] measures = [.. campaign.Measures.Select((_, index) => MeasureColumn.From(campaign, index))];
        var sweep = SweepColumns.From(campaign.Sweep, campaign.Current);
        return new RunColumns(campaign.Seed, campaign.Paths, measures, campaign.Statistics, sweep)
        {
            Objectives = [.. campaign.Objectives.Select(objective => CriterionColumn.From(campaign, objective))],
            Limits = [.. campaign.Limits.Select(limit => CriterionColumn.From(campaign, limit))],
            Uncertainties = [.. campaign.StressCases.Axes.Select(SettingColumn.FromAxis)],
            BaseValues = campaign.StressCases.BaseValues,
            StressCases = campaign.StressCases.All,
        };
    }

    /// <summary>Returns the columns with the configurations that a decision added after the sweep.</summary>
    public RunColumns AddCells(IReadOnlyList<double[]> settings)
    {
        var sweep = Rule.AddCells(settings);
        return this with { Sweep = Sweep with { ExtraCells = sweep.ExtraCells, Only = sweep.Only } };
    }

    /// <inheritdoc cref="Campaign.GetCellName"/>
    public string? GetCellName(long cell) => Rule.GetCellName(cell, Sweep.Current);

    /// <summary>Returns the position of a measure, or -1.</summary>
    public int IndexOfMeasure(string name) => MeasureIndices.GetValueOrDefault(name, -1);

    /// <summary>Returns the position of a statistic of a measure among a result's estimates, or -1.</summary>
    public int IndexOfEstimate(string measure, string statistic) =>
        (IndexOfMeasure(measure), Statistics.ToList().IndexOf(statistic)) is ( >= 0 and var row, >= 0 and var column)
            ? row * Statistics.Count + column
            : -1;

    /// <summary>Returns the estimates of the <see cref="Criteria"/> in the base case of a result without an error.
    /// </summary>
    public Estimate[] GetBaseCriteria(CellResult result) =>
        [.. Criteria.Select(criterion => result.Estimates[IndexOfEstimate(criterion.Measure, criterion.Statistic)])];

    /// <summary>Returns the unit of a statistic of a measure. A probability is always a fraction.</summary>
    public UnitInfo GetUnit(string measure, string statistic) =>
        StatisticCatalog.Get(statistic).GetUnit(Measures[IndexOfMeasure(measure)].Unit.ToUnit());

    /// <summary>Returns the upper bound of a statistic of a measure, which is 1 for a probability.</summary>
    public double GetUpperBound(string measure, string statistic)
    {
        var column = Measures[IndexOfMeasure(measure)];
        var (_, highest) = StatisticCatalog.Get(statistic).GetBounds(
            column.Lowest ?? double.NegativeInfinity, column.Highest ?? double.PositiveInfinity);
        return highest;
    }
}
