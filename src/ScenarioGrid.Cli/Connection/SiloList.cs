using System.Diagnostics;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Connection;

/// <summary>
/// A cached list of the silos. It is unknown to callers who may not read the cluster status.
/// </summary>
/// <param name="link">The cluster.</param>
internal sealed class SiloList(ClusterConnection link)
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(2);

    private readonly Stopwatch _clock = new();
    private SiloSummary[]? _silos;
    private bool _isForbidden;

    /// <summary>Returns the silos, or null if they are unknown.</summary>
    public async Task<SiloSummary[]?> GetAsync()
    {
        if (_isForbidden || (_clock.IsRunning && _clock.Elapsed < RefreshInterval))
        {
            return _silos;
        }

        try
        {
            var cluster = await link.Service.GetClusterStatusAsync(ClusterConnection.Caller);
            _silos = cluster.Silos;
        }
        catch (GridException e) when (e.Code == GridErrorCode.Forbidden)
        {
            _isForbidden = true;
        }

        _clock.Restart();
        return _silos;
    }
}
