using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>This silo's cached view of all silos, built from their heartbeats.</summary>
/// <remarks>
/// A refresh reads the heartbeat of every silo, which would overload the store if all silos did so continuously. The
/// view is therefore refreshed only on demand.
/// </remarks>
public sealed class ClusterView(HeartbeatService heartbeat, TimeProvider time)
{
    /// <summary>Age at which a view is refreshed before it is used to assess other silos.</summary>
    public static readonly TimeSpan RefreshAge = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan MaxReliableAge = TimeSpan.FromSeconds(3);

    private long _requestedAt = long.MinValue;

    /// <summary>A snapshot of the silos and the timestamp at which it was requested.</summary>
    public sealed record Snapshot(SiloSnapshot Silos, long RequestedAt);

    /// <summary>The most recent view.</summary>
    public Snapshot Last { get; private set; } = new(new SiloSnapshot([], 0), long.MinValue);

    /// <summary>Returns the view, refreshing it first if it is older than the given age.</summary>
    /// <exception cref="StoreException">The store is unavailable.</exception>
    public async Task<Snapshot> GetAsync(TimeSpan maxAge)
    {
        if (IsOlderThan(Volatile.Read(ref _requestedAt), maxAge))
        {
            Volatile.Write(ref _requestedAt, time.GetTimestamp());
            var requestedAt = time.GetTimestamp();
            var storeMs = heartbeat.StoreNowMs;
            var heartbeats = await heartbeat.ReadHeartbeatsAsync();
            Last = new Snapshot(new SiloSnapshot(heartbeats, storeMs, heartbeat.DataLossMs), requestedAt);
        }

        return Last;
    }

    /// <summary>
    /// Returns true if a view can be trusted to declare other silos dead. It must be recent, and this silo's own
    /// connection to the store must be stable.
    /// </summary>
    public bool IsReliable(Snapshot view) =>
        heartbeat.IsConnectionStable && !IsOlderThan(view.RequestedAt, MaxReliableAge);

    /// <summary>Returns the other silos that could compute a campaign, or null if the view cannot be trusted.</summary>
    public IReadOnlyList<string>? FindCapableSilos(CampaignRecord campaign, Snapshot view) =>
        IsReliable(view)
            ? view.Silos.FindCapableSilos(heartbeat.Silo, campaign.Engine, campaign.Size.WorkerBytes)
            : null;

    private bool IsOlderThan(long at, TimeSpan maxAge) => at == long.MinValue || time.GetElapsedTime(at) > maxAge;
}
