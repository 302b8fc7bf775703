namespace ScenarioGrid.Runs;

/// <summary>The origin of results that were fetched from a cluster.</summary>
/// <param name="Cluster">Address of the cluster.</param>
/// <param name="Engine">The version of the cluster.</param>
public sealed record RunOrigin(string Cluster, string Engine);
