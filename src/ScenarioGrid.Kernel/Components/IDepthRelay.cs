namespace ScenarioGrid.Kernel.Components;

/// <summary>A component that offers the depth of other venues, such as a router.</summary>
public interface IDepthRelay : IDepthClaimant, IDepthProvider
{
    /// <summary>Passes the claims of its senders on to its venues, before the senders step.</summary>
    void PassClaims(int i);
}
