using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>
/// A snapshot of the latest heartbeats of all silos, from which the state of their leases is derived.
/// </summary>
public sealed class SiloSnapshot
{
    private readonly Dictionary<string, Heartbeat> _silos;

    private readonly long _requestedMs;
    private readonly long _dataLossMs;

    /// <param name="heartbeats">The latest heartbeat of each silo.</param>
    /// <param name="requestedMs">The store's clock at or before the moment when the heartbeats were requested.</param>
    /// <param name="dataLossMs">Time at which the store last lost data, by its clock, or 0 if it never has.</param>
    public SiloSnapshot(IEnumerable<HeartbeatRecord> heartbeats, long requestedMs, long dataLossMs = 0)
    {
        _requestedMs = requestedMs;
        _dataLossMs = dataLossMs;
        _silos = heartbeats.ToDictionary(
            record => record.Silo,
            record => new Heartbeat(
                JsonSerializer.Deserialize<HeartbeatService.HeartbeatPayload>(record.Payload)!, record.AgeMs),
            StringComparer.Ordinal);
    }

    /// <summary>Total number of workers on all live silos.</summary>
    public int Workers => _silos.Values.Where(s => s.IsAlive).Sum(s => s.Payload.Slots.Length);

    /// <summary>Total number of compute threads on all live silos that only ranges of blocks are using.</summary>
    public int SpareThreads => _silos.Values.Where(s => s.IsAlive).Sum(s => s.Payload.SpareThreads);

    /// <summary>Returns one silo's part of <see cref="SpareThreads"/>.</summary>
    public int GetSpareThreads(string silo) => _silos.TryGetValue(silo, out var known) ? known.Payload.SpareThreads : 0;

    /// <summary>Returns true if a silo is dead or has left the cluster.</summary>
    public bool IsDeadOrRemoved(string silo) => !_silos.TryGetValue(silo, out var known) || known.IsDead;

    /// <summary>Returns true if a silo is dead. A silo that shut down cleanly does not count as dead.</summary>
    public bool IsDead(string silo) => _silos.TryGetValue(silo, out var known) && known.IsDead;

    /// <summary>Returns true if a live silo runs this engine version.</summary>
    public bool HasEngine(string engine) => _silos.Values.Any(s => s.Payload.Engine == engine && s.IsAlive);

    /// <summary>
    /// Returns the other working silos that run this engine version and have enough memory per worker.
    /// </summary>
    public IReadOnlyList<string> FindCapableSilos(string except, string engine, long workerBytes)
    {
        bool IsCapable(Heartbeat heartbeat) => heartbeat.IsAlive
            && heartbeat.Payload is { Slots.Length: > 0, State: HeartbeatService.Working } payload
            && payload.Engine == engine
            && payload.WorkerBytes >= workerBytes;

        return [.. _silos.Where(silo => silo.Key != except && IsCapable(silo.Value)).Select(silo => silo.Key)];
    }

    /// <summary>
    /// Returns true if a silo is responsive, runs this engine version and is neither draining nor fenced.
    /// </summary>
    public bool CanHostPartition(string silo, string engine) =>
        _silos.TryGetValue(silo, out var known) && known.AgeMs < HeartbeatService.SuspectAfter.TotalMilliseconds
        && known.Payload.Engine == engine && known.Payload.State == HeartbeatService.Working;

    /// <summary>Returns the state of a lease's holder at the time of the snapshot.</summary>
    /// <param name="lease">The lease.</param>
    /// <param name="campaign">The lease's campaign.</param>
    /// <param name="shard">The lease's shard.</param>
    /// <param name="deadlineMs">
    /// The longest expected time for the cells started so far, or a very large number if it is not known.
    /// </param>
    public LeaseHolderState GetHolderState(ShardLease lease, string campaign, int shard, double deadlineMs)
    {
        var ageMs = _requestedMs - lease.TakenMs;
        if (!_silos.TryGetValue(lease.Silo, out var known))
        {
            // The silo has shut down cleanly, or is so new that the snapshot does not contain its first heartbeat.
            return ageMs > HeartbeatService.DeadAfter.TotalMilliseconds
                ? LeaseHolderState.Idle
                : LeaseHolderState.Alive;
        }

        if (known.IsDead)
        {
            // A rolled-back store can contain leases that ended long ago and silos that have since shut down cleanly.
            return lease.TakenMs > _dataLossMs ? LeaseHolderState.Dead : LeaseHolderState.Idle;
        }

        // The response to a lease request can be lost. The holder is then unaware of the lease and never works on it.
        if (FindWorker(known.Payload, lease, campaign, shard) is null
            && ageMs > known.AgeMs + HeartbeatService.DeadAfter.TotalMilliseconds)
        {
            return LeaseHolderState.Idle;
        }

        return known.IsSuspected || ageMs > deadlineMs ? LeaseHolderState.Suspected : LeaseHolderState.Alive;
    }

    /// <summary>
    /// Returns the index in the shard of the cell that a lease's holder last reported computing, or -1.
    /// </summary>
    public int GetCurrentCell(ShardLease lease, string campaign, int shard) =>
        _silos.TryGetValue(lease.Silo, out var known)
        && FindWorker(known.Payload, lease, campaign, shard) is { Cell: >= 0 } slot
            ? (int)(slot.Cell - Shard.FirstCell(shard))
            : -1;

    /// <summary>
    /// Counts the cells of a lease that its holder has started, with a minimum of one. The deadline is based on this
    /// count, so a slow worker is detected long before the whole lease is due.
    /// </summary>
    public int CountStartedCells(ShardLease lease, string campaign, int shard)
    {
        var currentCell = GetCurrentCell(lease, campaign, shard);
        return Math.Max(1, lease.Cells.Indices.Count(index => index <= currentCell));
    }

    /// <summary>Finds the worker that reports working on a lease. Tokens are unique only within a shard.</summary>
    private static HeartbeatService.WorkerActivity? FindWorker(
        HeartbeatService.HeartbeatPayload payload, ShardLease lease, string campaign, int shard) =>
        payload.Slots.FirstOrDefault(s => s.Token == lease.Token && s.Shard == shard && s.Campaign == campaign);

    /// <summary>Returns the status of each silo for clients, ordered by name.</summary>
    public SiloSummary[] GetStatuses() =>
        [.. _silos.OrderBy(s => s.Key, StringComparer.Ordinal).Select(s => ToStatus(s.Key, s.Value))];

    private static SiloSummary ToStatus(string silo, Heartbeat heartbeat)
    {
        var payload = heartbeat.Payload;
        var state = heartbeat.IsSuspected ? SiloSummary.Unresponsive : payload.State;
        string[] slots = [.. payload.Slots.Select(v => v.Token == 0 ? "idle" : $"{v.Campaign} cell {v.Cell}")];
        return new SiloSummary(
            silo, payload.Engine, payload.StartedMs, heartbeat.AgeMs, state, payload.Cells,
            payload.PathTicksPerSecond, slots, payload.Host);
    }

    /// <summary>A parsed heartbeat and its age in milliseconds.</summary>
    private readonly record struct Heartbeat(HeartbeatService.HeartbeatPayload Payload, long AgeMs)
    {
        public bool IsAlive => AgeMs < HeartbeatService.DeadAfter.TotalMilliseconds;

        public bool IsSuspected => AgeMs > HeartbeatService.SuspectAfter.TotalMilliseconds;

        public bool IsDead => AgeMs > HeartbeatService.DeadAfter.TotalMilliseconds;
    }
}
