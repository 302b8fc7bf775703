using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>A builder for the store effects that are applied atomically with a change to a shard record.</summary>
/// <param name="campaign">The campaign's id.</param>
/// <param name="shard">The shard's number.</param>
/// <param name="nowMs">The store's clock, or 0 to write nothing to the campaign's log.</param>
public sealed class ShardEffects(string campaign, int shard, long nowMs)
{
    private const int MaxStoredConflicts = 100;

    private readonly List<StoreEffect> _effects = [];

    /// <summary>The effects added so far.</summary>
    public IReadOnlyList<StoreEffect> All => _effects;

    /// <summary>Adds to a counter of the campaign.</summary>
    public void Count(string counter, long by)
    {
        if (by != 0)
        {
            _effects.Add(new StoreEffect.Add(LedgerKeys.Counters(campaign), counter, by));
        }
    }

    /// <summary>Appends a line to the campaign's log.</summary>
    public void Log(string text)
    {
        if (nowMs > 0)
        {
            _effects.Add(CampaignLedger.LogEffect(campaign, nowMs, text));
        }
    }

    /// <summary>Stores new results and updates the counters.</summary>
    /// <param name="record">The shard record, which already includes the results.</param>
    /// <param name="results">The new results.</param>
    /// <param name="pathTicks">Number of path-ticks spent computing them.</param>
    public void Keep(ShardRecord record, IReadOnlyList<CellResult> results, long pathTicks)
    {
        if (results.Count == 0)
        {
            return;
        }

        var failed = results.Where(r => r.Error is not null).ToList();
        _effects.Add(new StoreEffect.Append(
            LedgerKeys.Results(campaign, shard), PackedResults.Pack([.. results.Select(r => r.ToBytes())])));
        Count(Counter.Done, results.Count);
        Count(Counter.Failed, failed.Count);
        Count(Counter.PathTicks, pathTicks);
        failed.ForEach(r => Log($"cell {r.Cell} failed: {r.Error}"));
        Close(record);
    }

    /// <summary>Stores a result that replaces an earlier one.</summary>
    /// <param name="result">The new result.</param>
    /// <param name="hadFailed">True if the earlier result was an error.</param>
    public void Correct(CellResult result, bool hadFailed)
    {
        _effects.Add(new StoreEffect.Append(
            LedgerKeys.Results(campaign, shard), PackedResults.Pack([result.ToBytes()])));
        Count(Counter.Failed, (result.Error is null ? 0 : 1) - (hadFailed ? 1 : 0));
        Log($"cell {result.Cell}: the stored result was wrong and is replaced");
    }

    /// <summary>Records a result that differs from the stored one.</summary>
    public void KeepConflict(CellResult result, string silo, string? author, ulong stored, ulong other)
    {
        _effects.Add(new StoreEffect.Append(LedgerKeys.Conflicts(campaign), result.ToBytes(), MaxStoredConflicts));
        Count(Counter.Conflicts, 1);
        Log($"NONDETERMINISM: the result of cell {result.Cell} has hash {other:x16} on {silo} and {stored:x16} on "
            + (author ?? "other silos"));
    }

    /// <summary>
    /// Records the outcome of verification: the number of disputed cells, and the faulty silos, which get no more work.
    /// </summary>
    /// <param name="verification">The verification state after the change.</param>
    /// <param name="disputedBefore">Number of disputed cells before the change.</param>
    public void Judge(ShardChecks verification, int disputedBefore)
    {
        Count(Counter.Doubtful, verification.Disputed - disputedBefore);
        foreach (var silo in verification.Wrong)
        {
            _effects.Add(new StoreEffect.Include(LedgerKeys.Wrong, silo));
            Log($"WRONG_RESULTS: {silo} differs from two other silos that agree. It gets no more work, and its "
                + "cells are computed again");
        }
    }

    /// <summary>Removes the shard from the set of open shards if it is complete.</summary>
    public void Close(ShardRecord record)
    {
        if (record.IsComplete)
        {
            _effects.Add(new StoreEffect.Exclude(LedgerKeys.Open(campaign), Member));
        }
    }

    /// <summary>
    /// Adds the shard to the set of open shards, in which workers search for cells, unless it is complete.
    /// </summary>
    public void Open(ShardRecord record)
    {
        if (!record.IsComplete)
        {
            _effects.Add(new StoreEffect.Include(LedgerKeys.Open(campaign), Member));
        }
    }

    /// <summary>Rejects the change unless a record contains exactly these bytes.</summary>
    public void Require(string key, byte[] bytes) => _effects.Add(new StoreEffect.Require(key, bytes));

    private string Member => shard.ToString(CultureInfo.InvariantCulture);
}
