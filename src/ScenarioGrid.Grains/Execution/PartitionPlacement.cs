using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The placement policy for partitions and ranges of blocks. Eligible silos run the same engine version, respond,
/// and are neither draining nor fenced.
/// </summary>
internal sealed class PartitionPlacement(ClusterView cluster, ILocalSiloDetails local, LocalSilo host)
{
    private static readonly TimeSpan BusyRefreshAge = TimeSpan.FromSeconds(3);

    /// <summary>The address of this silo.</summary>
    public SiloAddress LocalSilo => local.SiloAddress;

    /// <summary>Returns the eligible silos in a stable order. This silo is always included.</summary>
    public async Task<IReadOnlyList<SiloAddress>> GetEligibleSilosAsync()
    {
        var view = await cluster.GetAsync(ClusterView.RefreshAge);
        return [.. view.Where(IsEligiblePeer).Select(GetAddress).Append(LocalSilo).Order()];
    }

    /// <summary>
    /// Returns one cell's share of the spare threads of other silos, as the silo of each thread. The share is twice an
    /// equal one, which limits the number of rejected requests when many cells compete for few threads.
    /// </summary>
    public async Task<IReadOnlyList<SiloAddress>> FindSpareThreadsAsync()
    {
        // While all workers are busy the view is refreshed less often, because every silo with a large cell reads it.
        var maxAge = cluster.Last.Any(report => report.SpareThreads > 0) ? ClusterView.RefreshAge : BusyRefreshAge;
        var view = await cluster.GetAsync(maxAge);
        SiloAddress[] threads = [.. view.Where(IsEligiblePeer)
            .SelectMany(report => Enumerable.Repeat(GetAddress(report), report.SpareThreads)).Order()];
        var owners = Math.Max(1, view.Sum(report => report.Summary.Slots.Length - report.SpareThreads));
        var share = (2 * threads.Length + owners - 1) / owners;

        // Each silo starts with the silos after it, so that owners prefer different ones.
        return [.. threads.OrderBy(silo => silo.CompareTo(LocalSilo) < 0).Take(share)];
    }

    private static SiloAddress GetAddress(SiloReport report) => SiloAddress.FromParsableString(report.Summary.Silo);

    private bool IsEligiblePeer(SiloReport report) =>
        report.Summary is { State: SiloSummary.Working } peer && peer.Engine == host.Engine && peer.Silo != host.Name;
}
