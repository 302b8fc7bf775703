using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>
/// Finds work for the workers of one silo: which campaign, which shard, which cells. It asks the store and nobody else,
/// so no other silo can hold it up.
/// </summary>
public sealed class Dispatcher(
    ILedgerStore store, CampaignLedger campaigns, PlanCache plans, Neighbours neighbours, SiloPulse pulse,
    SiloFence fence, WorkSignal signal, TimeProvider time, ILogger<Dispatcher> log)
{
    private const int StealTries = 16;

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);

    /// <summary>How often workers are counted: the more there are, the smaller the last leases are.</summary>
    private static readonly TimeSpan CountEvery = TimeSpan.FromSeconds(10);

    private readonly Audit _audit = new(campaigns, store, plans.CreateAssessorAsync);
    private readonly FairShare _fair = new();
    private readonly Dictionary<string, CampaignWork> _known = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();
    private IReadOnlyList<CampaignWork> _active = [];
    private Task _look = Task.CompletedTask;
    private long _lookedAt = long.MinValue;
    private int _changes;
    private int _changesSeen;

    /// <summary>Has the next question look at the store again: a campaign has come or ended.</summary>
    public void Changed()
    {
        Interlocked.Increment(ref _changes);
        signal.Set();
    }

    /// <summary>True when a campaign that this silo works on has ended or is gone, as last seen. Has the store looked
    /// at again without waiting for it: one that hangs must not hold up the computing.</summary>
    public bool HasEnded(string campaign)
    {
        _ = LookAhead();
        return !_active.Any(w => w.Record.Id == campaign && w.Record.State is CampaignState.Running);
    }

    /// <summary>Campaigns with work and their cells without a result, as last seen.</summary>
    public (int Campaigns, long Cells) Waiting => (_active.Count, _active.Sum(w => w.Record.Cells - w.Done));

    /// <summary>Cells for a worker, or null when nothing is free now.</summary>
    /// <exception cref="StoreException">The store does not answer.</exception>
    public async Task<Work?> Take(int slot)
    {
        if (fence.IsFenced || pulse.IsDraining)
        {
            return null;
        }

        await Look();
        IReadOnlyList<CampaignRecord> order;
        lock (_fair)
        {
            order = _fair.Order([.. _active.Select(w => w.Record)]);
        }

        foreach (var record in order)
        {
            try
            {
                if (_active.FirstOrDefault(w => w.Record.Id == record.Id) is { } work
                    && await TakeFrom(work, slot) is { } taken)
                {
                    return taken;
                }
            }
            catch (Exception e) when (e is not StoreException)
            {
                // What is wrong with one campaign must not keep the others from their turn.
                log.LogError(e, "campaign {Campaign} gives no work", record.Id);
            }
        }

        return null;
    }

    /// <summary>Looks whether a campaign is complete, and if so has its results audited.</summary>
    /// <param name="work">The campaign, or null.</param>
    public async Task Finish(CampaignWork? work)
    {
        // A campaign whose auditor died is begun, though a silo that came later has not seen its last shard taken.
        var isBegun = work is not null && (work.AllBegun || work.Record.State == CampaignState.Auditing);
        if (work is null || !isBegun || work.IsBeingAudited || fence.IsFenced)
        {
            return;
        }

        work.IsBeingAudited = true;
        try
        {
            work.Count(await campaigns.Counters(work.Record.Id));
            if (work.Record.State == CampaignState.Running
                && (await store.Members(LedgerKeys.Open(work.Record.Id))).Length > 0)
            {
                return;
            }

            Interlocked.Increment(ref _changes);
            var silos = (await neighbours.Look(Neighbours.FreshFor)).Silos;
            if (await _audit.Run(work.Record, pulse.Silo, s => pulse.IsSteady && silos.IsGone(s)) is { } audited)
            {
                log.LogInformation("campaign {Campaign} is {State}: {Done} of {Cells} cells, sha256 {Hash}",
                    audited.Id, audited.State, work.Done, audited.Cells, audited.ResultHash);
                work.Record = audited;
            }
        }
        finally
        {
            work.IsBeingAudited = false;
        }
    }

    private async Task<Work?> TakeFrom(CampaignWork work, int slot)
    {
        if (work.Record.State == CampaignState.Running && time.GetTimestamp() >= work.AskAgainAt)
        {
            Work? taken = null;
            try
            {
                taken = await Find(work, slot);
            }
            finally
            {
                work.Asked(taken is not null, time);
            }

            if (taken is not null)
            {
                return taken;
            }
        }

        await Finish(work);
        return null;
    }

    private async Task<Work?> Find(CampaignWork work, int slot)
    {
        var size = work.Record.Size;
        if (size.WorkerBytes > pulse.WorkerBytes
            && neighbours.Able(work.Record, await neighbours.Look(Neighbours.FreshFor)) is not [])
        {
            // Cells that are too large for every silo are tried all the same, so that they end with an error.
            return null;
        }

        var most = work.CellsToLease(size.PathTicks, size.WindowPathTicks,
            Math.Max(1, (await neighbours.Look(CountEvery)).Silos.Workers));
        var wish = new LeaseWish(pulse.Silo, slot, most);
        var current = work.Current;
        if (current is not null && await Lease(work, current, wish, null) is { } more)
        {
            return more;
        }

        work.Exhausted(current);
        while (!work.AllBegun)
        {
            var number = await store.Take(
                LedgerKeys.Cursor(work.Record.Id), Shard.Of(work.Record.Cells), LedgerKeys.Open(work.Record.Id),
                new StoreEffect.Require(LedgerKeys.Life(work.Record.Id), work.Record.Life()));
            work.AllBegun = number < 0;
            if (number >= 0 && await Lease(work, work.Shard((int)number), wish, null) is { } fresh)
            {
                work.Current = fresh.Shard;
                return fresh;
            }
        }

        return await Steal(work, wish);
    }

    /// <summary>Cells of shards that others began: free ones, those of lost workers, those of late ones.</summary>
    private async Task<Work?> Steal(CampaignWork work, LeaseWish wish)
    {
        var seen = await neighbours.Look(Neighbours.FreshFor);
        wish = wish with { Others = neighbours.Able(work.Record, seen) };
        var open = await store.Members(LedgerKeys.Open(work.Record.Id));

        // Thieves begin at different shards, so that they do not all meet at the first.
        var first = open.Length == 0 ? 0 : work.StealFrom(open.Length);
        for (var i = 0; i < Math.Min(open.Length, StealTries); i++)
        {
            var number = int.Parse(open[(first + i) % open.Length], null);
            if (number >= Shard.Of(work.Record.Cells))
            {
                // The campaign was removed, and the open shards are those of a larger one that now has its id.
                return null;
            }

            var shard = work.Shard(number);
            var taken = await Lease(work, shard, wish, lease => neighbours.MayJudge(seen)
                ? seen.Silos.HolderOf(lease, work.Record.Id, shard.Number,
                    work.DueMs(seen.Silos.Begun(lease, work.Record.Id, shard.Number)))
                : Holder.Alive);
            if (taken is not null)
            {
                return taken;
            }
        }

        return null;
    }

    private async Task<Work?> Lease(
        CampaignWork work, ShardLedger shard, LeaseWish wish, Func<ShardLease, Holder>? holder)
    {
        var silos = neighbours.Last.Silos;
        var lease = await shard.Take(wish, pulse.StoreNowMs, holder,
            l => silos.Executing(l, work.Record.Id, shard.Number), s => !silos.IsSilent(s), work.AreChecksLate(time));
        if (lease is null)
        {
            return null;
        }

        GridMeter.Leases.Add(1);
        GridMeter.Hedges.Add(lease.IsHedge ? 1 : 0);
        lock (_fair)
        {
            _fair.Charge(work.Record, (double)lease.Cells.Length * work.Record.Size.PathTicks);
        }

        return new Work(lease, shard, work);
    }

    /// <summary>Looks at the store for campaigns with work, some times a second at most; who asks meanwhile gets the
    /// same answer, or the same failure.</summary>
    private async Task Look()
    {
        do
        {
            Task look;
            lock (_lock)
            {
                look = _look.IsCompleted && IsOld() ? _look = LookNow() : _look;
            }

            await look;
        }
        while (HasChanged);
    }

    private async Task LookAhead()
    {
        try
        {
            await Look();
        }
        catch (StoreException)
        {
            // What was known last still holds.
        }
    }

    private async Task LookNow()
    {
        Volatile.Write(ref _changesSeen, Volatile.Read(ref _changes));
        try
        {
            var records = (await campaigns.List(isActive: true)).Where(r => r.Engine == pulse.Engine).ToList();
            Know(records, await Task.WhenAll(records.Select(r => campaigns.Counters(r.Id))));
        }
        finally
        {
            // The pause counts from the answer on: a store that hangs is not asked all the time.
            Volatile.Write(ref _lookedAt, time.GetTimestamp());
        }
    }

    private void Know(List<CampaignRecord> records, Dictionary<string, long>[] counts)
    {
        foreach (var gone in _known.Keys.Except(records.Select(r => r.Id)).ToList())
        {
            _known.Remove(gone);
        }

        plans.Retain(records);

        for (var i = 0; i < records.Count; i++)
        {
            if (!_known.TryGetValue(records[i].Id, out var work) || !work.Record.Is(records[i]))
            {
                _known[records[i].Id] = work = new CampaignWork(records[i], store);
            }

            work.Record = records[i];
            work.Count(counts[i]);
        }

        _active = [.. records.Select(r => _known[r.Id])];
    }

    private bool HasChanged => Volatile.Read(ref _changes) != Volatile.Read(ref _changesSeen);

    private bool IsOld() => HasChanged || Volatile.Read(ref _lookedAt) is var at
        && (at == long.MinValue || time.GetElapsedTime(at) > LookEvery);

}
