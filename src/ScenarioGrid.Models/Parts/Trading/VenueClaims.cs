namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>One sender's claims on both sides of a venue's depth.</summary>
/// <param name="slot">Slot that names the venue or router.</param>
public sealed class VenueClaims(string slot) : Part
{
    /// <summary>Claim for sales.</summary>
    public DepthClaim<Token> SaleClaim { get; } = new(slot);

    /// <summary>Claim for purchases.</summary>
    public DepthClaim<Usd> PurchaseClaim { get; } = new(slot);

    /// <summary>Claims depth for tokens to sell and dollars to spend.</summary>
    public void Set(Vec tokens, Vec dollars, int i)
    {
        SaleClaim.Amount[i] = tokens;
        PurchaseClaim.Amount[i] = dollars;
    }

    /// <summary>Returns the sender's share of the depth on one side.</summary>
    public Vec GetShare(bool isSale, int i) => isSale ? SaleClaim.GetShare(i) : PurchaseClaim.GetShare(i);
}
