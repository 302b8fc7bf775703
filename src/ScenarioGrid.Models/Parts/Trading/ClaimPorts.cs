using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The ports with which a venue, route or router divides its depth among the senders of a tick.</summary>
/// <remarks>
/// <para>A venue owns all the depth that it quotes. A route or router owns its share of its venues' depth.</para>
/// <code>
/// total            = sum of the claims / owned share of the quoted depth
/// a sender's share = its claim / total
/// </code>
/// </remarks>
public sealed class ClaimPorts : Part
{
    /// <summary>Smallest share of the depth. It keeps prices finite.</summary>
    private const double MinShare = 1e-9;

    /// <summary>Base for which sellers claim depth in this tick.</summary>
    public Lane<Token> SellClaim { get; } = Lane.Inbox<Token>();

    /// <summary>Quote for which buyers claim depth in this tick.</summary>
    public Lane<Usd> BuyClaim { get; } = Lane.Inbox<Usd>();

    /// <summary>Total of sellers' claims on the quoted depth. It stays 0 if the depth is not shared.</summary>
    public Lane<Token> TotalSellClaim { get; } = Lane.Output<Token>();

    /// <summary>Total of buyers' claims on the quoted depth. It stays 0 if the depth is not shared.</summary>
    public Lane<Usd> TotalBuyClaim { get; } = Lane.Output<Usd>();

    /// <summary>Returns the share of the depth for a claim. A sender without a claim sees the whole depth.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec GetShare(Vec claim, Vec total)
    {
        var isShared = (claim > 0) & (total > claim);
        return isShared.None ? 1 : Vec.Select(isShared, Vec.Max(claim / total, MinShare), 1);
    }

    /// <summary>Publishes the totals, given the owned share of the quoted depth on each side.</summary>
    public void Publish(Vec sellShare, Vec buyShare, int i)
    {
        TotalSellClaim[i] = SellClaim[i] / sellShare;
        TotalBuyClaim[i] = BuyClaim[i] / buyShare;
    }
}
