using System.Diagnostics;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Connection;

/// <summary>
/// A cached count of the working silos. It is unknown to callers who may not read the cluster status.
/// </summary>
/// <param name="link">The cluster.</param>
internal sealed class SiloCount(ClusterConnection link)
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(2);

    private readonly Stopwatch _clock = new();
    private int? _count;
    private bool _isForbidden;

    /// <summary>Returns the number of working or draining silos, or null if it is unknown.</summary>
    public async Task<int?> GetAsync()
    {
        if (_isForbidden || (_clock.IsRunning && _clock.Elapsed < RefreshInterval))
        {
            return _count;
        }

        try
        {
            var cluster = await link.Service.GetClusterStatusAsync(ClusterConnection.Caller);
            _count = cluster.Silos.Count(s => s.State is "working" or "draining");
        }
        catch (GridException e) when (e.Code == GridErrorCode.Forbidden)
        {
            _isForbidden = true;
        }

        _clock.Restart();
        return _count;
    }
}
