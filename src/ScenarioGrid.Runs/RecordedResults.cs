using System.Runtime.CompilerServices;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The results that the reports of a run show: those of the sweep, revised by the decision.</summary>
/// <remarks>It has every cell, and reads them one shard at a time.</remarks>
public sealed class RecordedResults
{
    private readonly RunRecord _record;
    private readonly long _sweptCount;
    private readonly Dictionary<long, CellResult> _revisedByCell;
    private readonly CellOutcomes? _outcomes;

    private RecordedResults(RunRecord record, RunColumns swept, Revisions revisions, CellOutcomes? outcomes)
    {
        _record = record;
        _sweptCount = swept.Grid.Count;
        _revisedByCell = revisions.Results.ToDictionary(result => result.Cell);
        _outcomes = outcomes;
        Columns = swept.AddCells(revisions.AddedCells);
    }

    /// <summary>The meaning of the values, and the settings of the cells, including those that were added.</summary>
    public RunColumns Columns { get; }

    /// <summary>True if the reports of the run show only a shortlist of its cells.</summary>
    public bool IsLargeSweep => _sweptCount > SweepDecision.GetCapacity(Columns);

    /// <summary>True if the run has stored the verdict of every cell.</summary>
    public bool HasOutcomes => _outcomes is not null;

    /// <summary>The open run, whose results replace those of the record's tables, or null.</summary>
    private RunFolder? Loaded { get; init; }

    /// <summary>Reads the columns of a run and the results that its decision changed.</summary>
    /// <exception cref="RunFolderException">The results cannot be named.</exception>
    public static async Task<RecordedResults> OpenAsync(RunRecord record)
    {
        var columns = await record.GetColumnsAsync();
        var outcomes = await record.ReadAsync(RunLayout.Verdicts, RecordJson.Default.CellOutcomes);
        var revisions = (outcomes is null ? null : await ReadTableAsync(record, columns, outcomes))
            ?? await ReadEvidenceAsync(record);
        return new RecordedResults(record, columns, revisions, outcomes);
    }

    /// <summary>Reads a run that is open, without its Parquet tables if possible, because wide ones are slow.</summary>
    /// <inheritdoc cref="OpenAsync(RunRecord)"/>
    public static async Task<RecordedResults> OpenAsync(RunFolder folder)
    {
        var record = folder.ToRecord();
        if (!folder.CanCompute || record.Manifest.ResultHash is not { } hash
            || Revisions.FromEvidence(await record.ReadEvidenceAsync(), hash) is not { } revisions)
        {
            return await OpenAsync(record);
        }

        var outcomes = await record.ReadAsync(RunLayout.Verdicts, RecordJson.Default.CellOutcomes);
        return new RecordedResults(record, await record.GetColumnsAsync(), revisions, outcomes) { Loaded = folder };
    }

    /// <summary>Returns the stored verdicts. Those of a large sweep of 0.1.0 cover only its shortlist.</summary>
    public async Task<CellOutcomes> GetOutcomesAsync() =>
        _outcomes ?? (await _record.ReadReportAsync())?.GetOutcomes(Columns.Grid.Count) ?? CellOutcomes.None;

    /// <summary>Returns the result of a cell, or null if it has none.</summary>
    /// <exception cref="RunFolderException">It is damaged.</exception>
    public async Task<CellResult?> FindAsync(long cell)
    {
        if (_revisedByCell.TryGetValue(cell, out var revised) || cell < 0 || cell >= _sweptCount)
        {
            return revised;
        }

        var shard = await _record.ReadShardAsync((int)(cell / RunFolder.CellsPerShard));
        return shard.FirstOrDefault(result => result.Cell == cell);
    }

    /// <summary>Returns the results in cell order.</summary>
    /// <exception cref="RunFolderException">Some are damaged. It is thrown after the last intact result.</exception>
    public async IAsyncEnumerable<CellResult> ReadAsync([EnumeratorCancellation] CancellationToken stop = default)
    {
        using var hash = new ResultHash();
        RunFolderException? damage = null;
        for (var shard = 0; shard < ShardFiles.CountShards(_sweptCount); shard++)
        {
            stop.ThrowIfCancellationRequested();
            IReadOnlyList<CellResult> results = [];
            try
            {
                results = Loaded?.ReadShard(shard) ?? await _record.ReadShardAsync(shard);
            }
            catch (RunFolderException e)
            {
                damage ??= e;
            }

            foreach (var result in results)
            {
                hash.Add(result);
                yield return _revisedByCell.GetValueOrDefault(result.Cell, result);
            }
        }

        foreach (var added in _revisedByCell.Values.Where(result => result.Cell >= _sweptCount).OrderBy(r => r.Cell))
        {
            yield return added;
        }

        if ((damage ?? CheckHash(hash.ToString())) is { } error)
        {
            throw error;
        }
    }

    /// <summary>Returns the values of the uncertainties in a result's combined worst case, or null.</summary>
    public async Task<IReadOnlyList<double>?> FindCombinedCaseAsync(CellResult result)
    {
        if (_outcomes is not null)
        {
            return _outcomes.Find(result.Cell)?.CombinedCase;
        }

        return await _record.TryOutlineAsync() is { } campaign
            ? StressCaseSettings.FindCombined(campaign, () => Columns.GetBaseCriteria(result), result.StressCases)
            : null;
    }

    private static async Task<Revisions?> ReadTableAsync(RunRecord record, RunColumns swept, CellOutcomes outcomes)
    {
        if (record.Manifest.Files?.ContainsKey(RunLayout.Revised) == false)
        {
            return Revisions.None;
        }

        var columns = swept.AddCells(outcomes.AddedCells);
        try
        {
            return await record.ReadAsync(RunLayout.Revised) is { } content
                ? new Revisions(
                    await new ResultTable(columns).ReadAsync(content, columns.Grid.Count), outcomes.AddedCells)
                : null;
        }
        catch (InvalidDataException)
        {
            record.ReportDamage(RunLayout.Revised);
            return null;
        }
    }

    private static async Task<Revisions> ReadEvidenceAsync(RunRecord record)
    {
        if (record.Manifest is not { IsFinished: true, ResultHash: { } hash })
        {
            return Revisions.None;
        }

        var revisions = Revisions.FromEvidence(await record.ReadEvidenceAsync(), hash);
        if (revisions is null)
        {
            record.ReportDamage(RunLayout.Evidence, "is missing or damaged, so the figures are those of the sweep");
        }

        return revisions ?? Revisions.None;
    }

    private RunFolderException? CheckHash(string hash) =>
        _record.Manifest is { IsFinished: true, ResultHash: { } written } && written != hash
            ? new RunFolderException($"{_record.Locate("cells")} is truncated or damaged (its results have the hash "
                + $"{hash[..16]}, but the manifest records {written}); {_record.DescribeRepair()}")
            : null;
}
