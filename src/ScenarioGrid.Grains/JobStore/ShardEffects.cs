using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>What happens in the store together with a change of one shard's record.</summary>
/// <param name="campaign">Id of the campaign.</param>
/// <param name="shard">Number of the shard.</param>
/// <param name="nowMs">The store's clock; 0 leaves no line in the campaign's log.</param>
public sealed class ShardEffects(string campaign, int shard, long nowMs)
{
    private const int ConflictsMost = 100;

    private readonly List<StoreEffect> _effects = [];

    /// <summary>What was added so far.</summary>
    public IReadOnlyList<StoreEffect> All => _effects;

    /// <summary>Adds to a counter of the campaign.</summary>
    public void Count(string counter, long by)
    {
        if (by != 0)
        {
            _effects.Add(new StoreEffect.Add(LedgerKeys.Counters(campaign), counter, by));
        }
    }

    /// <summary>Writes a line into the campaign's log.</summary>
    public void Log(string text)
    {
        if (nowMs > 0)
        {
            _effects.Add(CampaignLedger.LogEffect(campaign, nowMs, text));
        }
    }

    /// <summary>Keeps results that are new in the record, and counts them.</summary>
    /// <param name="record">The record, with them.</param>
    /// <param name="results">The results.</param>
    /// <param name="pathTicks">Path-ticks that they took.</param>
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

    /// <summary>Keeps a result that replaces the stored one.</summary>
    /// <param name="result">The result.</param>
    /// <param name="hadFailed">True when the stored one was an error.</param>
    public void Correct(CellResult result, bool hadFailed)
    {
        _effects.Add(new StoreEffect.Append(
            LedgerKeys.Results(campaign, shard), PackedResults.Pack([result.ToBytes()])));
        Count(Counter.Failed, (result.Error is null ? 0 : 1) - (hadFailed ? 1 : 0));
        Log($"cell {result.Cell}: the stored result was wrong and is replaced");
    }

    /// <summary>Keeps a result that differs from the stored one.</summary>
    public void KeepConflict(CellResult result, string silo, string? author, ulong stored, ulong other)
    {
        _effects.Add(new StoreEffect.Append(LedgerKeys.Conflicts(campaign), result.ToBytes(), ConflictsMost));
        Count(Counter.Conflicts, 1);
        Log($"NONDETERMINISM: cell {result.Cell} came out as {other:x16} on {silo} and as {stored:x16} on "
            + (author ?? "others"));
    }

    /// <summary>Says what the comparing of results has come to: cells in doubt, and silos that get no more
    /// work.</summary>
    /// <param name="checks">What is compared.</param>
    /// <param name="disputedBefore">Cells that were in doubt before.</param>
    public void Judge(ShardChecks checks, int disputedBefore)
    {
        Count(Counter.Doubtful, checks.Disputed - disputedBefore);
        foreach (var silo in checks.Wrong)
        {
            _effects.Add(new StoreEffect.Include(LedgerKeys.Wrong, silo));
            Log($"WRONG_RESULTS: {silo} differs from two others that agree: it gets no more work, and what it computed "
                + "is computed again");
        }
    }

    /// <summary>Takes a shard that is complete out of those that are looked through for work.</summary>
    public void Close(ShardRecord record)
    {
        if (record.IsComplete)
        {
            _effects.Add(new StoreEffect.Exclude(LedgerKeys.Open(campaign), Member));
        }
    }

    /// <summary>Puts a shard that is not complete among those that are looked through for work.</summary>
    public void Open(ShardRecord record)
    {
        if (!record.IsComplete)
        {
            _effects.Add(new StoreEffect.Include(LedgerKeys.Open(campaign), Member));
        }
    }

    /// <summary>Refuses the change unless a record has these bytes.</summary>
    public void Require(string key, byte[] bytes) => _effects.Add(new StoreEffect.Require(key, bytes));

    private string Member => shard.ToString(CultureInfo.InvariantCulture);
}
