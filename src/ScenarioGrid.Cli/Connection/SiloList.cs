using System.Diagnostics;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Connection;

/// <summary>
/// A cached list of the silos. It is unknown to callers who may not read the cluster status.
/// </summary>
/// <param name="link">The cluster.</param>
internal sealed class SiloList(GridClient link)
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(2);

    private readonly Stopwatch _clock = new();
    private SiloSummary[]? _silos;

    /// <summary>Returns the silos, or null if they are unknown.</summary>
    /// <param name="campaign">The latest status of a campaign.</param>
    public async Task<SiloSummary[]?> GetAsync(CampaignStatus campaign)
    {
        // Only operators see the coordinator. The request of any other user would be logged as a denial.
        var isOperator = campaign.Tasks?.Coordinator is not null;
        if (isOperator && (!_clock.IsRunning || _clock.Elapsed >= RefreshInterval))
        {
            _silos = (await link.Service.GetClusterStatusAsync(link.Caller)).Silos;
            _clock.Restart();
        }

        return _silos;
    }
}
