using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>A builder for the store effects that are applied atomically with a change to a shard record.</summary>
/// <param name="campaign">The campaign's id.</param>
/// <param name="shard">The shard's number.</param>
/// <param name="nowMs">The store's clock, or 0 to write nothing to the campaign's log.</param>
internal sealed class ShardEffects(string campaign, int shard, long nowMs)
{
    private const int MaxStoredConflicts = 100;

    private readonly List<StoreEffect> _effects = [];

    /// <summary>The effects added so far.</summary>
    public IReadOnlyList<StoreEffect> All => _effects;

    /// <summary>Adds to a counter of the campaign.</summary>
    public void AddToCounter(string counter, long by)
    {
        if (by != 0)
        {
            _effects.Add(new StoreEffect.Add(StoreKeys.Counters(campaign), counter, by));
        }
    }

    /// <summary>Appends a line to the campaign's log.</summary>
    public void Log(string text)
    {
        if (nowMs > 0)
        {
            _effects.Add(CampaignRepository.CreateLogEffect(campaign, nowMs, text));
        }
    }

    /// <summary>Stores new results and updates the counters.</summary>
    /// <param name="record">The shard record, which already includes the results.</param>
    /// <param name="results">The new results.</param>
    /// <param name="pathTicks">Number of path-ticks spent computing them.</param>
    public void StoreResults(ShardRecord record, IReadOnlyList<CellResult> results, long pathTicks)
    {
        if (results.Count == 0)
        {
            return;
        }

        var failed = results.Where(r => r.Error is not null).ToList();
        _effects.Add(new StoreEffect.Append(
            StoreKeys.Results(campaign, shard), PackedResults.Pack([.. results.Select(r => r.ToBytes())])));
        AddToCounter(CounterNames.Done, results.Count);
        AddToCounter(CounterNames.Failed, failed.Count);
        AddToCounter(CounterNames.PathTicks, pathTicks);
        failed.ForEach(r => Log($"cell {r.Cell} failed: {r.Error}"));
        CloseIfComplete(record);
    }

    /// <summary>Stores a result that replaces an earlier one.</summary>
    /// <param name="result">The new result.</param>
    /// <param name="hadFailed">True if the earlier result was an error.</param>
    public void ReplaceResult(CellResult result, bool hadFailed)
    {
        _effects.Add(new StoreEffect.Append(
            StoreKeys.Results(campaign, shard), PackedResults.Pack([result.ToBytes()])));
        AddToCounter(CounterNames.Failed, (result.Error is null ? 0 : 1) - (hadFailed ? 1 : 0));
        Log($"cell {result.Cell}: the stored result was wrong and is replaced");
    }

    /// <summary>
    /// Records a result that differs from the stored one. <paramref name="silo"/> computed the new result, whose hash
    /// is <paramref name="other"/>. <paramref name="author"/>, if known, computed the stored result, whose hash is
    /// <paramref name="stored"/>.
    /// </summary>
    public void RecordConflict(CellResult result, string silo, string? author, ulong stored, ulong other)
    {
        _effects.Add(new StoreEffect.Append(StoreKeys.Conflicts(campaign), result.ToBytes(), MaxStoredConflicts));
        AddToCounter(CounterNames.Conflicts, 1);
        Log($"NONDETERMINISM: the result of cell {result.Cell} has hash {other:x16} on {silo} and {stored:x16} on "
            + (author ?? "other silos"));
    }

    /// <summary>
    /// Records the outcome of verification: the number of disputed cells, and the faulty silos, which get no more work.
    /// </summary>
    /// <param name="verification">The verification state after the change.</param>
    /// <param name="disputedBefore">Number of disputed cells before the change.</param>
    public void RecordVerification(ReplicaVerification verification, int disputedBefore)
    {
        AddToCounter(CounterNames.Disputed, verification.Disputed - disputedBefore);
        foreach (var silo in verification.FaultySilos)
        {
            _effects.Add(new StoreEffect.Include(StoreKeys.FaultySilos, silo));
            Log($"WRONG_RESULTS: {silo} differs from two other silos that agree. It gets no more work, and its "
                + "cells are computed again");
        }
    }

    /// <summary>Removes a complete shard from the set of open shards, which are started but not complete.</summary>
    public void CloseIfComplete(ShardRecord record)
    {
        if (record.IsComplete)
        {
            _effects.Add(new StoreEffect.Exclude(StoreKeys.OpenShards(campaign), Member));
        }
    }

    /// <summary>
    /// Adds the shard to the set of open shards, in which workers search for cells, unless it is complete.
    /// </summary>
    public void OpenIfIncomplete(ShardRecord record)
    {
        if (!record.IsComplete)
        {
            _effects.Add(new StoreEffect.Include(StoreKeys.OpenShards(campaign), Member));
        }
    }

    /// <summary>Rejects the change unless a record contains exactly these bytes.</summary>
    public void Require(string key, byte[] bytes) => _effects.Add(new StoreEffect.Require(key, bytes));

    private string Member => shard.ToString(CultureInfo.InvariantCulture);
}
