using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The results that the reports of a run show: those of the sweep, revised by the decision.</summary>
/// <remarks>Unlike <see cref="DecisionState"/>, it streams the results, so it also serves large runs.</remarks>
public sealed class FinalResults
{
    private readonly RunFolder _folder;
    private readonly Dictionary<long, CellResult> _revisedByCell;

    /// <summary>Reads the evidence of a run. An unfinished run has none.</summary>
    public FinalResults(RunFolder folder)
    {
        var evidence = folder.Manifest.ResultHash is { } hash
            ? StoredDecision.GetOrCompute(folder, hash)
            : DecisionEvidence.None;
        Campaign = DecisionState.AddCells(folder.Campaign, evidence.ExtraCells);
        _folder = folder;
        _revisedByCell = evidence.Results.ToDictionary(result => result.Cell);
        Revised = evidence.Results;
        Grid = evidence.ExtraCells.Count == 0 ? folder.Grid : new CellGrid(Campaign.Sweep, Campaign.Seed);
        Table = new ResultTable(Campaign, Grid);
    }

    /// <summary>The campaign, including the cells that were added after the sweep.</summary>
    public Campaign Campaign { get; }

    /// <summary>The cells, including those that were added after the sweep.</summary>
    public CellGrid Grid { get; }

    /// <summary>The layout of the results.</summary>
    public ResultTable Table { get; }

    /// <summary>The results of the added cells and of the cells that received more paths, in cell order.</summary>
    public IReadOnlyList<CellResult> Revised { get; }

    private IEnumerable<CellResult> Added => Revised.Where(result => result.Cell >= _folder.Grid.Count);

    /// <summary>Returns the results in cell order.</summary>
    public IEnumerable<CellResult> Read() => _folder.Read().Select(Revise).Concat(Added);

    /// <summary>Returns the Parquet files of the results. Only those with revised cells are rewritten.</summary>
    /// <param name="sweepFiles">The run's own files of the table <c>cells</c>.</param>
    /// <param name="scratch">The folder for new files.</param>
    public async Task<IReadOnlyList<string>> ReviseFilesAsync(IReadOnlyList<string> sweepFiles, string scratch)
    {
        List<string> files = [.. sweepFiles];
        var replaced = Revised.Where(result => result.Cell < _folder.Grid.Count);
        foreach (var shard in replaced.Select(result => result.Cell / RunFolder.CellsPerShard).Distinct())
        {
            var name = FormattableString.Invariant($"part-{shard}.parquet");
            var index = files.FindIndex(file => Path.GetFileName(file) == name);
            var swept = await Table.ReadAsync(files[index]);
            files[index] = await WriteAsync(scratch, index, [.. swept.Select(Revise)]);
        }

        if (Added.Any())
        {
            files.Add(await WriteAsync(scratch, files.Count, [.. Added]));
        }

        return files;
    }

    private CellResult Revise(CellResult result) => _revisedByCell.GetValueOrDefault(result.Cell, result);

    private async Task<string> WriteAsync(string scratch, int number, IReadOnlyList<CellResult> results)
    {
        var file = Path.Combine(scratch, FormattableString.Invariant($"cells-{number}.parquet"));
        await using var stream = File.Create(file);
        await Table.WriteAsync(stream, results);
        return file;
    }
}
