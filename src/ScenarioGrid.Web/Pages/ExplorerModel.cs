using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Pages;

/// <summary>All designs of a run, as its explorer asks for them: numbers of all for the chart, and any one in
/// full.</summary>
/// <remarks>Of each design only what is judged is kept, and the means of the other measures: a run has hundreds of
/// statistics, and every viewer asks the same book.</remarks>
public sealed class ExplorerModel
{
    private readonly Dictionary<long, Estimate[]> _judged;
    private readonly Neighbourhood _near;
    private readonly float[][] _means;

    private ExplorerModel(ReportData data, Dictionary<long, Estimate[]> judged, float[][] means)
    {
        Data = data;
        _judged = judged;
        _means = means;
        _near = new Neighbourhood(data.Cells, data.Axes.Count);
        All = ChartJson.Bytes(DesignNumbers.Of(this));
    }

    /// <summary>The numbers of all designs, as JSON.</summary>
    public byte[] All { get; }

    internal ReportData Data { get; }

    /// <summary>Reads the designs of a run that are there.</summary>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public static ExplorerModel Of(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var campaign = folder.Campaign;
        var results = folder.Results;
        var measured = results.Where(r => r.Error is null).ToList();
        var judged = campaign.CriterionStatistics();
        var statistics = campaign.Statistics.Count;
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        return new ExplorerModel(
            DataOf(folder, results),
            measured.ToDictionary(r => r.Cell, r => judged.Select(
                j => r.At(j.Measure, j.Statistic, statistics)).ToArray()),
            mean < 0 ? [] : [.. campaign.Measures.Select((_, m) => measured.Select(
                r => (float)r.At(m, mean, statistics).Value).ToArray())]);
    }

    /// <summary>What a report tells, without the numbers behind it.</summary>
    internal static ReportData DataOf(RunFolder folder, IReadOnlyList<CellResult> results) => new(new RunOutcome(
        folder.Campaign, folder.Grid, [], Frontier.Recommend(folder.Campaign, folder.Grid, results), [],
        new Provenance(folder.Id, folder.Manifest.Engine, folder.Manifest.InputHash, folder.Manifest.ResultHash ?? "",
            folder.Manifest.Machine))
    {
        Doubtful = folder.Manifest.Doubtful, IsGrowing = !folder.Manifest.IsFinished,
    });

    /// <summary>The mean of a measure that nothing judges in every design, as JSON; null where there is none.</summary>
    public byte[]? Measure(int measure)
    {
        if (measure < 0 || measure >= _means.Length)
        {
            return null;
        }

        var unit = DisplayUnit.Of(Data.Campaign.GetUnit(measure, "mean"), _means[measure].Select(v => (double)v));
        return ChartJson.Bytes(new { unit = unit.Name, values = _means[measure].Select(v => unit.Show(v)) });
    }

    /// <summary>The part of a page that tells all of one design; null where it has no result.</summary>
    public string? Design(long number) => Data.Cell(number) is { } cell ? DesignSection.Of(this, cell) : null;

    /// <summary>Measures of which there is a mean.</summary>
    internal int Means => _means.Length;

    /// <summary>What objectives, then thresholds look at in a design.</summary>
    internal Estimate[] Judged(long number) => _judged[number];

    /// <summary>Designs that differ in one setting by one step.</summary>
    internal IEnumerable<EvaluatedCell> Neighbours(EvaluatedCell cell) =>
        Enumerable.Range(0, Data.Axes.Count).SelectMany(a => _near.GetNeighbours(cell, a)).DistinctBy(c => c.Index);
}
