using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Search;

/// <summary>The place where a search computes its cells: a cluster, or the silo inside this process.</summary>
/// <param name="Cluster">The grid's API, the caller and the address.</param>
/// <param name="CleanupClient">A client that still works after the search was interrupted.</param>
/// <param name="Embedded">The silo inside this process; null for a cluster.</param>
internal sealed record SearchGrid(RemoteCluster Cluster, CampaignClient CleanupClient, EmbeddedGrid? Embedded)
{
    /// <summary>Creates the grid of a search on a cluster.</summary>
    public static SearchGrid FromCluster(GridClient link, ComponentCatalog catalog) =>
        new(link.ToRemoteCluster(catalog), link.CleanupClient, null);

    /// <summary>Creates the grid of a search in this process.</summary>
    public static SearchGrid FromEmbedded(EmbeddedGrid grid, ComponentCatalog catalog)
    {
        var cluster = new RemoteCluster(grid.Service, Caller.Local, "this machine", catalog);
        return new SearchGrid(cluster, cluster.Client, grid);
    }
}
