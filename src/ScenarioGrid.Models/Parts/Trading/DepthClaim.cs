namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>One sender's claim on one side of a venue's depth: either tokens to sell or dollars to spend.</summary>
/// <remarks>
/// The sender plans as if it were alone at a venue with its share of the depth. See <see cref="IDepthClaimant"/>.
/// </remarks>
/// <param name="slot">Slot that names the venue or router.</param>
public sealed class DepthClaim<TInput>(string slot) : Part
    where TInput : IUnit
{
    private static readonly bool IsSale = typeof(TInput) == typeof(Token);

    /// <summary>Amount for which the sender claims depth. It stays 0 if no other sender can claim any.</summary>
    public Lane<TInput> Amount { get; } = Lane.Push<TInput>(slot + (IsSale ? ".sellClaim?" : ".buyClaim?"));

    /// <summary>Total claims on the depth.</summary>
    public Lane<TInput> Total { get; } =
        Lane.Input<TInput>(slot + (IsSale ? ".totalSellClaim?" : ".totalBuyClaim?"), fallback: 0);

    /// <summary>Returns the sender's share of the depth.</summary>
    public Vec GetShare(int i) => ClaimPorts.GetShare(Amount[i], Total[i]);

    /// <summary>Returns the multiple of an amount that trades if the other senders' claims are counted.</summary>
    public Vec GetMultiple(Vec amount, int i)
    {
        // The others do not trade more because this sender exceeds its claim.
        var excess = Vec.Where(Amount[i] > 0, Vec.Max(amount - Amount[i], 0));
        return 1 / ClaimPorts.GetShare(Amount[i] + excess, Total[i] + excess);
    }
}
