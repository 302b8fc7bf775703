using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Pages;

/// <summary>The results of a run, reduced to the data that the explorer needs.</summary>
/// <remarks>A run has hundreds of statistics per cell, and the model is cached. It therefore keeps only the criteria
/// (the statistics of objectives and limits) and the means of the other measures.</remarks>
internal sealed class ExplorerModel
{
    private readonly Dictionary<long, Estimate[]> _criteria;
    private readonly Neighbourhood _neighbourhood;
    private readonly float[][] _means;

    private ExplorerModel(ReportData data, Dictionary<long, Estimate[]> criteria, float[][] means)
    {
        Data = data;
        _criteria = criteria;
        _means = means;
        _neighbourhood = new Neighbourhood(data.Cells, data.Axes.Count);
        Json = ChartJson.SerialiseToUtf8(new ExplorerData(this));
    }

    /// <summary>The <see cref="ExplorerData"/> of the run as JSON.</summary>
    public byte[] Json { get; }

    public ReportData Data { get; }

    /// <summary>The number of measures that have a mean.</summary>
    public int MeanCount => _means.Length;

    /// <summary>Reads the results that a run has so far.</summary>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public static ExplorerModel Read(RunFolder folder)
    {
        var state = StoredDecision.GetState(folder);
        var campaign = state.Campaign;
        var results = state.Results;
        var evaluated = results.Where(result => result.Error is null).ToList();
        var criteria = campaign.CriterionStatistics();
        var statisticCount = campaign.Statistics.Count;
        var mean = campaign.Statistics.ToList().IndexOf("mean");

        Estimate[] GetCriteria(CellResult result) =>
            [.. criteria.Select(criterion => result.At(criterion.Measure, criterion.Statistic, statisticCount))];
        float[] GetMeans(int measure) =>
            [.. evaluated.Select(result => (float)result.At(measure, mean, statisticCount).Value)];

        float[][] means = mean < 0 ? [] : [.. Enumerable.Range(0, campaign.Measures.Count).Select(GetMeans)];
        return new ExplorerModel(
            Summarise(folder, state), evaluated.ToDictionary(result => result.Cell, GetCriteria), means);
    }

    /// <summary>Returns report data that contains the frontier but does not retain the full results.</summary>
    private static ReportData Summarise(RunFolder folder, DecisionState state) =>
        new(StoredRun.Assess(folder, state) with { Results = [] });

    /// <summary>Returns the mean of a measure in every configuration as JSON, or null if it has no mean.</summary>
    public byte[]? FindMeans(int measure)
    {
        if (measure < 0 || measure >= _means.Length)
        {
            return null;
        }

        var means = _means[measure].Select(mean => (double)mean).ToList();
        var unit = DisplayUnit.Choose(Data.Campaign.GetUnit(measure, "mean"), means);
        return ChartJson.SerialiseToUtf8(new { unit = unit.Name, values = means.Select(unit.Convert) });
    }

    /// <summary>Returns the estimates of the objectives of a cell, followed by those of its limits.</summary>
    public Estimate[] GetCriteria(long cell) => _criteria[cell];

    /// <summary>Returns the configurations that differ by one step in one setting.</summary>
    public IEnumerable<EvaluatedCell> GetNeighbours(EvaluatedCell cell) => Enumerable.Range(0, Data.Axes.Count)
        .SelectMany(axis => _neighbourhood.GetNeighbours(cell, axis)).DistinctBy(neighbour => neighbour.Index);
}
