using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Search;

/// <summary>The place where a backtest computes its campaigns: a cluster, or the silo inside this process.</summary>
/// <param name="Cluster">The grid's API, the caller and the address.</param>
/// <param name="Embedded">The silo inside this process; null for a cluster.</param>
internal sealed record SearchGrid(RemoteCluster Cluster, EmbeddedGrid? Embedded)
{
    /// <summary>Creates the grid of a cluster.</summary>
    public static SearchGrid FromCluster(GridClient link, ComponentCatalog catalog) =>
        new(link.ToRemoteCluster(catalog), null);

    /// <summary>Creates the grid of a silo in this process.</summary>
    public static SearchGrid FromEmbedded(EmbeddedGrid grid, ComponentCatalog catalog) =>
        new(new RemoteCluster(grid.Service, Caller.Local, "this machine", catalog), grid);
}
