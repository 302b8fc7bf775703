using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The placement policy for partitions, cases and ranges of blocks. Eligible silos run the same engine version, send
/// heartbeats and are neither draining nor fenced.
/// </summary>
internal sealed class PartitionPlacement(
    ClusterView cluster, ISiloStatusOracle members, ILocalSiloDetails local, HeartbeatService heartbeat)
{
    private static readonly TimeSpan BusyRefreshAge = TimeSpan.FromSeconds(3);

    /// <summary>The address of this silo.</summary>
    public SiloAddress LocalSilo => local.SiloAddress;

    /// <summary>Returns the eligible silos in a stable order. This silo is always included.</summary>
    /// <param name="maxAge">The age at which the view of the cluster is refreshed, or null for the default.</param>
    public async Task<IReadOnlyList<SiloAddress>> GetEligibleSilosAsync(TimeSpan? maxAge = null)
    {
        SiloSnapshot silos;
        try
        {
            silos = (await cluster.GetAsync(maxAge ?? ClusterView.RefreshAge)).Silos;
        }
        catch (StoreException)
        {
            silos = cluster.Last.Silos;
        }

        return [.. members.GetActiveSilos().Append(LocalSilo).Distinct().Order().Where(s =>
            s.Equals(LocalSilo) || silos.CanHostPartition(s.ToParsableString(), heartbeat.Engine))];
    }

    /// <summary>
    /// Returns one cell's share of the spare threads of other silos, as the silo of each thread. The share is twice an
    /// equal one, which limits the number of rejected requests when many cells compete for few threads.
    /// </summary>
    public async Task<IReadOnlyList<SiloAddress>> FindSpareThreadsAsync()
    {
        if (members.GetActiveSilos().Length < 2)
        {
            return [];
        }

        // While all workers are busy the view is refreshed less often, because every silo with a large cell reads it.
        var maxAge = cluster.Last.Silos.SpareThreads > 0 ? ClusterView.RefreshAge : BusyRefreshAge;
        var eligible = await GetEligibleSilosAsync(maxAge);
        var view = cluster.Last.Silos;
        SiloAddress[] threads = [.. eligible.Where(silo => !silo.Equals(LocalSilo))
            .SelectMany(silo => Enumerable.Repeat(silo, view.GetSpareThreads(silo.ToParsableString())))];
        var owners = Math.Max(1, view.Workers - view.SpareThreads);
        var share = (2 * threads.Length + owners - 1) / owners;

        // Each silo starts with the silos after it, so that owners prefer different ones.
        return [.. threads.OrderBy(silo => silo.CompareTo(LocalSilo) < 0).Take(share)];
    }
}
