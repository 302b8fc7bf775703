using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The placement policy for partitions. Eligible silos run the same engine version, respond, and are
/// neither draining nor fenced.
/// </summary>
internal sealed class PartitionPlacement(ClusterView cluster, ILocalSiloDetails local, LocalSilo host)
{
    /// <summary>The address of this silo.</summary>
    public SiloAddress LocalSilo => local.SiloAddress;

    /// <summary>Returns the eligible silos in a stable order. This silo is always included.</summary>
    public async Task<IReadOnlyList<SiloAddress>> GetEligibleSilosAsync()
    {
        var view = await cluster.GetAsync(ClusterView.RefreshAge);
        return [.. view.Where(IsEligiblePeer).Select(GetAddress).Append(LocalSilo).Order()];
    }

    private static SiloAddress GetAddress(SiloReport report) => SiloAddress.FromParsableString(report.Summary.Silo);

    private bool IsEligiblePeer(SiloReport report) =>
        report.Summary is { State: SiloSummary.Working } peer && peer.Engine == host.Engine && peer.Silo != host.Name;
}
