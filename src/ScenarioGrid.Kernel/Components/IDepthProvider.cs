namespace ScenarioGrid.Kernel.Components;

/// <summary>A component whose depth or block space is divided among <see cref="IDepthClaimant"/>s.</summary>
public interface IDepthProvider
{
    /// <summary>Publishes the totals by which the claimants divide their claims to obtain their shares.</summary>
    void PublishClaims(int i);
}
