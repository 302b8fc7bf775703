namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the cluster page when the server is not connected to a cluster.</summary>
public sealed record NoClusterView : IPageView
{
    public PageFrame Frame { get; } = new("Cluster", PageUrls.Cluster, "cluster");
}
