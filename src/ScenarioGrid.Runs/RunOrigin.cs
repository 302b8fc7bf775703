namespace ScenarioGrid.Runs;

/// <summary>The origin of results that were fetched from a cluster.</summary>
/// <param name="Cluster">Address of the cluster.</param>
/// <param name="Engine">The version of the cluster.</param>
/// <param name="CanBeFetched">False if the cluster has no campaign for the run, as for the result of a search.</param>
public sealed record RunOrigin(string Cluster, string Engine, bool CanBeFetched = true);
