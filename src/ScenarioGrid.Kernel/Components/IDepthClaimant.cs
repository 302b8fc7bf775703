namespace ScenarioGrid.Kernel.Components;

/// <summary>A component that sizes or prices its orders from a venue's depth, which others may use too.</summary>
/// <remarks>
/// It pushes claims to the inboxes <see cref="WellKnownNames.Ports.SellClaim"/> and
/// <see cref="WellKnownNames.Ports.BuyClaim"/>, and for a chain's block space to
/// <see cref="WellKnownNames.Ports.GasClaim"/>. Its share is its claim divided by the total that the
/// <see cref="IDepthProvider"/> publishes. The engine calls these methods only if the claims can meet other claims.
/// </remarks>
public interface IDepthClaimant
{
    /// <summary>Claims the amounts that the component wants to trade in the step that follows.</summary>
    /// <remarks>Inputs, inboxes and stress inputs are up to date.</remarks>
    void ClaimDepth(in Tick tick, int i);

    /// <summary>Replaces the claims with the orders of the step, for the claimants that step later.</summary>
    void ConfirmClaims(int i);
}
