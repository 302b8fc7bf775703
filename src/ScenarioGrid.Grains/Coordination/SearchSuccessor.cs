using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The replacement of a search by the ordinary campaign of the cells that it has evaluated.</summary>
/// <remarks>
/// The successor keeps the id, the log and the counters of work, so it is audited, decided, reported and read like any
/// campaign. Its content hash is new, so it has its own coordinator and its own plan on every silo.
/// </remarks>
internal static class SearchSuccessor
{
    /// <summary>The size of the results that one transaction hands over. The successor computes any others again.
    /// </summary>
    private const int MaxResultBytes = 32 << 20;

    /// <summary>Stores the successor with its results, in one transaction with the writer's other changes.</summary>
    public static async Task WriteAsync(FoundSweep found, FencedWriter writer, CoordinatorServices services)
    {
        var search = writer.Campaign;
        writer.Update(search with
        {
            State = CampaignState.Running,
            Cells = found.Results.Count,
            ContentHash = CampaignRepository.ComputeContentHash(found.Submission, search.Owner, search.Engine),
            SearchHash = search.ContentHash,
            Size = found.Size,
            Layout = found.Layout,
        });
        var submission = JsonSerializer.SerializeToUtf8Bytes(found.Submission);
        writer.Add(new StoreEffect.Put(StoreKeys.Submission(search.Id), submission));
        if (found.Columns is { } columns)
        {
            writer.Add(new StoreEffect.Put(StoreKeys.Record(search.Id), columns));
        }

        writer.SetCounter(CounterNames.Cases, 0);
        writer.Log($"searched: {found.Results.Count} configurations were evaluated, and the decision is among them");
        var ledger = new ResultLedger(writer, services.Store, services.Log);
        await AddResultsAsync(found, ledger, services.Silo.Name);
        await ledger.WriteAsync(new TaskProgress(ledger.OpenCells, Running: 0, TaskProgress.Sweep, Coordinator: null));
    }

    /// <remarks>The results were verified as cases. They are computed again if one of their authors proves faulty.
    /// </remarks>
    private static async Task AddResultsAsync(FoundSweep found, ResultLedger ledger, string silo)
    {
        await ledger.OpenAsync(Enumerable.Range(0, Shard.CountShards(found.Results.Count)).Select(n => (long)n));
        string[] others = [.. found.Authors.Except([silo])];
        var totalBytes = 0L;
        foreach (var (cell, result) in found.Results.Index().TakeWhile(_ => totalBytes < MaxResultBytes))
        {
            var bytes = (result with { Cell = cell }).ToBytes();
            var shard = cell / Shard.Capacity;
            totalBytes += bytes.Length;
            ledger.Commit(silo, new TaskOutcome(Assignment: 0, shard, cell, bytes) { Contributors = others });
            ledger.Change(ledger[shard], record => record.Verification.Waive([ShardRecord.GetIndex(cell)]));
        }
    }
}
