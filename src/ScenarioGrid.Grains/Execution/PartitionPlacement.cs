using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The placement policy for partitions. Eligible silos run the same engine version, send heartbeats and are neither
/// draining nor fenced.
/// </summary>
internal sealed class PartitionPlacement(
    ClusterView cluster, ISiloStatusOracle members, ILocalSiloDetails local, HeartbeatService heartbeat)
{
    /// <summary>The address of this silo.</summary>
    public SiloAddress LocalSilo => local.SiloAddress;

    /// <summary>Returns the eligible silos in a stable order. This silo is always included.</summary>
    public async Task<IReadOnlyList<SiloAddress>> GetEligibleSilosAsync()
    {
        SiloSnapshot silos;
        try
        {
            silos = (await cluster.GetAsync(ClusterView.RefreshAge)).Silos;
        }
        catch (StoreException)
        {
            silos = cluster.Last.Silos;
        }

        return [.. members.GetActiveSilos().Append(LocalSilo).Distinct().Order().Where(s =>
            s.Equals(LocalSilo) || silos.CanHostPartition(s.ToParsableString(), heartbeat.Engine))];
    }
}
