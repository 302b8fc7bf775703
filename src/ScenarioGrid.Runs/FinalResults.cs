using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The results that the reports of a run show: those of the sweep, revised by the decision.</summary>
/// <remarks>Unlike <see cref="DecisionState"/>, it has every cell, and reads them one shard at a time.</remarks>
public sealed class FinalResults
{
    private readonly RunFolder _folder;
    private readonly Dictionary<long, CellResult> _revisedByCell;
    private readonly CellResult[] _added;

    /// <summary>Reads the evidence of a run. An unfinished run has none.</summary>
    public FinalResults(RunFolder folder)
        : this(folder, StoredDecision.ReadOrPending(folder, folder.Manifest.ResultHash ?? ""))
    {
    }

    internal FinalResults(RunFolder folder, DecisionEvidence evidence)
    {
        Campaign = DecisionState.AddCells(folder.Campaign, evidence.ExtraCells);
        _folder = folder;
        _revisedByCell = evidence.Results.ToDictionary(result => result.Cell);
        _added = [.. evidence.Results.Where(result => result.Cell >= folder.Grid.Count)];
        Grid = evidence.ExtraCells.Count == 0 ? folder.Grid : new CellGrid(Campaign.Sweep, Campaign.Seed);
        Table = new ResultTable(Campaign, Grid);
    }

    /// <summary>The campaign, including the cells that were added after the sweep.</summary>
    public Campaign Campaign { get; }

    /// <summary>The cells, including those that were added after the sweep.</summary>
    public CellGrid Grid { get; }

    /// <summary>The layout of the results.</summary>
    public ResultTable Table { get; }

    /// <summary>Returns the results in cell order.</summary>
    /// <exception cref="RunFolderException">They are damaged, which may be found only after the last.</exception>
    public IEnumerable<CellResult> Read() => ReadSwept().Select(Revise).Concat(_added);

    private IEnumerable<CellResult> ReadSwept()
    {
        using var hash = new ResultHash();
        foreach (var result in _folder.Read())
        {
            hash.Add(result);
            yield return result;
        }

        _folder.CheckHash(hash.ToString());
    }

    private CellResult Revise(CellResult result) => _revisedByCell.GetValueOrDefault(result.Cell, result);
}
