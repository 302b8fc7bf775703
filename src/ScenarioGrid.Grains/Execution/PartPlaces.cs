using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The placement policy for partitions. Eligible silos run the same engine version, send heartbeats and are neither
/// draining nor fenced.
/// </summary>
public sealed class PartPlaces(
    Neighbours cluster, ISiloStatusOracle members, ILocalSiloDetails local, SiloPulse heartbeat)
{
    /// <summary>The address of this silo.</summary>
    public SiloAddress Own => local.SiloAddress;

    /// <summary>Returns the eligible silos in a stable order. This silo is always included.</summary>
    public async Task<IReadOnlyList<SiloAddress>> Now()
    {
        Silos silos;
        try
        {
            silos = (await cluster.Look(Neighbours.FreshFor)).Silos;
        }
        catch (StoreException)
        {
            silos = cluster.Last.Silos;
        }

        return [.. members.GetActiveSilos().Append(Own).Distinct().Order().Where(s =>
            s.Equals(Own) || silos.MayHelp(s.ToParsableString(), heartbeat.Engine))];
    }
}
