namespace ScenarioGrid.Grains.Liveness;

/// <summary>The test of whether this silo holds up campaigns because it alone has lost the job store.</summary>
/// <remarks>
/// Orleans does not evict a silo that still answers its peers, so its coordinators would not move. Such a silo must
/// exit. If the store is down for all silos, none should.
/// </remarks>
internal sealed class StoreIsolationCheck(LocalSilo silo, StoreMonitor store, ClusterView cluster)
{
    /// <summary>The outage that proves isolation. It exceeds the time to reconnect after a restart of Redis.</summary>
    private static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(4);

    private bool _wasIsolated;

    private bool IsBlockingCampaigns => silo.IsCoordinating && store.SinceResponse > MinOutage;

    /// <summary>Returns true if this check and the previous one both found the silo isolated.</summary>
    /// <remarks>One check is not enough, because a process that was just suspended also looks isolated.</remarks>
    public async Task<bool> IsIsolatedAsync()
    {
        var wasIsolated = _wasIsolated;
        var peers = IsBlockingCampaigns ? await cluster.GetAsync(TimeSpan.Zero) : [];
        _wasIsolated = IsBlockingCampaigns && peers.Any(peer => peer.StoreUptime >= MinOutage);
        return wasIsolated && _wasIsolated;
    }
}
