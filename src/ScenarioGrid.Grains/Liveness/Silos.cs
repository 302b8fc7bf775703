using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>What the silos last said of themselves, and what follows for their leases.</summary>
public sealed class Silos
{
    private readonly Dictionary<string, (SiloPulse.Words Words, long SilentMs)> _silos;

    private readonly long _askedMs, _lossMs;

    /// <param name="beats">What every silo last said.</param>
    /// <param name="askedMs">The store's clock when they were asked for, not later.</param>
    /// <param name="lossMs">When the store last lost anything, by its clock, or 0.</param>
    public Silos(IEnumerable<StoreBeat> beats, long askedMs, long lossMs = 0) =>
        (_askedMs, _lossMs, _silos) = (askedMs, lossMs, beats.ToDictionary(
        b => b.Silo, b => (JsonSerializer.Deserialize<SiloPulse.Words>(b.Says)!, b.SilentMs), StringComparer.Ordinal));

    /// <summary>Workers of all silos that speak.</summary>
    public int Workers => _silos.Values.Where(s => s.SilentMs < SiloPulse.GoneAfter.TotalMilliseconds)
        .Sum(s => s.Words.Slots.Length);

    /// <summary>True when a silo is silent for so long that it counts as gone, or has left.</summary>
    public bool IsGone(string silo) =>
        !_silos.TryGetValue(silo, out var known) || known.SilentMs > SiloPulse.GoneAfter.TotalMilliseconds;

    /// <summary>True when a silo has not spoken since it fell silent; one that said goodbye has.</summary>
    public bool IsSilent(string silo) =>
        _silos.TryGetValue(silo, out var known) && known.SilentMs > SiloPulse.GoneAfter.TotalMilliseconds;

    /// <summary>True when a silo of this engine speaks.</summary>
    public bool Have(string engine) => _silos.Values.Any(s =>
        s.Words.Engine == engine && s.SilentMs < SiloPulse.GoneAfter.TotalMilliseconds);

    /// <summary>Silos beside one that could compute cells for which a worker needs so much memory.</summary>
    public IReadOnlyList<string> Able(string beside, string engine, long workerBytes) => [.. _silos.Where(s =>
        s.Key != beside && s.Value.SilentMs < SiloPulse.GoneAfter.TotalMilliseconds
        && s.Value.Words is { Slots.Length: > 0, State: SiloPulse.Working } words
        && words.Engine == engine && words.WorkerBytes >= workerBytes).Select(s => s.Key)];

    /// <summary>True when a silo speaks, has this engine and is not about to leave.</summary>
    public bool MayHelp(string silo, string engine) =>
        _silos.TryGetValue(silo, out var known) && known.SilentMs < SiloPulse.LateAfter.TotalMilliseconds
        && known.Words.Engine == engine && known.Words.State == SiloPulse.Working;

    /// <summary>What is known of the holder of a lease, as of when the silos were asked for.</summary>
    /// <param name="lease">The lease.</param>
    /// <param name="campaign">Its campaign.</param>
    /// <param name="shard">Its shard.</param>
    /// <param name="dueMs">Time that the cells begun take at most, as far as known; else a very large number.</param>
    public Holder HolderOf(ShardLease lease, string campaign, int shard, double dueMs)
    {
        var ageMs = _askedMs - lease.TakenMs;
        if (!_silos.TryGetValue(lease.Silo, out var known))
        {
            // It said goodbye; or it is so new that its first beat was not seen.
            return ageMs > SiloPulse.GoneAfter.TotalMilliseconds ? Holder.Idle : Holder.Alive;
        }

        if (known.SilentMs > SiloPulse.GoneAfter.TotalMilliseconds)
        {
            // An older copy of the store names leases that ended long ago, and silos that left in good order.
            return lease.TakenMs > _lossMs ? Holder.Lost : Holder.Idle;
        }

        // The answer to a lease may be lost on its way: then nobody works on it, and its holder does not know of it.
        if (SlotOf(known.Words, lease, campaign, shard) is null
            && ageMs > known.SilentMs + SiloPulse.GoneAfter.TotalMilliseconds)
        {
            return Holder.Idle;
        }

        return known.SilentMs > SiloPulse.LateAfter.TotalMilliseconds || ageMs > dueMs ? Holder.Late : Holder.Alive;
    }

    /// <summary>The cell that the holder of a lease last said it computes, by its place in the shard, or -1.</summary>
    public int Executing(ShardLease lease, string campaign, int shard) =>
        _silos.TryGetValue(lease.Silo, out var known)
        && SlotOf(known.Words, lease, campaign, shard) is { Cell: >= 0 } slot
            ? (int)(slot.Cell - Shard.First(shard))
            : -1;

    /// <summary>Cells of a lease that its holder has come to, at least one. It is judged by these: that it is slow
    /// shows long before the whole lease is due.</summary>
    public int Begun(ShardLease lease, string campaign, int shard)
    {
        var executing = Executing(lease, campaign, shard);
        return Math.Max(1, lease.Cells.Places.Count(place => place <= executing));
    }

    /// <summary>The worker that says it works on a lease. Tokens repeat from shard to shard.</summary>
    private static SiloPulse.SlotView? SlotOf(SiloPulse.Words words, ShardLease lease, string campaign, int shard) =>
        words.Slots.FirstOrDefault(s => s.Token == lease.Token && s.Shard == shard && s.Campaign == campaign);

    /// <summary>The silos as clients see them, in order of name.</summary>
    public SiloSummary[] Status() => [.. _silos.OrderBy(s => s.Key, StringComparer.Ordinal).Select(s => new SiloSummary(
        s.Key, s.Value.Words.Engine, s.Value.Words.StartedMs, s.Value.SilentMs,
        s.Value.SilentMs > SiloPulse.LateAfter.TotalMilliseconds ? "silent" : s.Value.Words.State,
        s.Value.Words.Cells, s.Value.Words.PathTicksPerSecond,
        [.. s.Value.Words.Slots.Select(v => v.Token == 0 ? "idle" : $"{v.Campaign} cell {v.Cell}")],
        s.Value.Words.Host))];
}
