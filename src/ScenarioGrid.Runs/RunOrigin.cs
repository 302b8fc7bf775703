using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>The origin of results that were fetched from a cluster.</summary>
/// <param name="Cluster">Address of the cluster.</param>
/// <param name="Engine">The version of the cluster.</param>
/// <param name="Layout">The cluster's <see cref="ResultLayout"/> hash, or null for the result of a search.</param>
/// <param name="CanBeFetched">False if the cluster has no campaign for the run, as for the result of a search.</param>
public sealed record RunOrigin(string Cluster, string Engine, string? Layout, bool CanBeFetched = true)
{
    /// <summary>Checks that this process and the cluster agree on the meaning of each value in a result.</summary>
    /// <param name="id">The campaign's id on the cluster.</param>
    /// <param name="campaign">The campaign, as this process has read it.</param>
    /// <exception cref="RunFolderException">The layout differs or is missing.</exception>
    public void CheckLayout(string id, Campaign campaign)
    {
        if (Layout == ResultLayout.ComputeHash(campaign))
        {
            return;
        }

        throw new RunFolderException($"LAYOUT_CHANGED: {id} at {Cluster} has other measures or stress cases than "
            + $"this version ({EngineVersion.Compute(campaign.Catalog)}) expects, so its results cannot be read. "
            + $"Use version {EngineVersion.Extract(Engine)}, or run it again on a cluster with this version.");
    }
}
