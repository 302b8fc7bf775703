using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Caches the status of a cluster, so that it is requested at most once a second for all users.</summary>
/// <param name="cache">Provides the cluster and the clock.</param>
internal sealed class ClusterMonitor(RunCache cache)
{
    private readonly Lock _lock = new();
    private Task<ClusterStatus?>? _status;
    private DateTime _requestedUtc;

    /// <summary>Returns the status of the cluster. The caller must be an operator.</summary>
    public async Task<ClusterStatus> GetStatusAsync(Caller caller)
    {
        Task<ClusterStatus?> status;
        lock (_lock)
        {
            if (_status is null || cache.NowUtc - _requestedUtc >= RunCache.PollInterval)
            {
                _status = cache.Source.GetClusterStatusAsync(caller);
                _requestedUtc = cache.NowUtc;
            }

            status = _status;
        }

        return (await status)!;
    }
}
