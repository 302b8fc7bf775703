using ScenarioGrid.Models.Parts.Routing;

namespace ScenarioGrid.Models.Markets.Parts;

/// <summary>The redemptions of a bridged token on their way through the bridge.</summary>
/// <remarks>
/// The bridged tokens are claims on the bridge. If their value at par exceeds all its claims at the start, as a supply
/// that is left at its default does, each token stands for its share of those claims.
/// </remarks>
/// <param name="bridgedValue">Value at par of the bridged tokens at the start.</param>
public sealed class BridgedRedemptions(double bridgedValue) : Part
{
    /// <summary>The value that the bridge has not paid.</summary>
    public BridgeTransfers BridgeTransfers { get; } = new(ownDelay: 0);

    /// <summary>
    /// Value sent in this tick, published so that the bridge's own run does not count these holders again.
    /// </summary>
    public Lane<Usd> SentByHolders { get; } = Lane.Push<Usd>("bridge.sentByHolders");

    /// <summary>Value of all claims on the bridge at the start, or 0 if it issues none.</summary>
    public Lane<Usd> BridgeClaims { get; } = Lane.Input<Usd>("bridge.initialClaims", fallback: 0);

    /// <summary>Tokens in the redemption queue that have been sent to the bridge and are not yet paid.</summary>
    public Lane<Token> Crossing { get; } = Lane.State<Token>();

    /// <summary>Sends tokens to the bridge, and returns those that have come through it in this tick.</summary>
    public Vec Step(in Tick tick, int i, Vec tokens, Vec par)
    {
        if ((tokens + Crossing[i] > 0).None)
        {
            return 0;
        }

        var claimShare = Vec.Select(BridgeClaims[i] > 0, Vec.Min(BridgeClaims[i] / bridgedValue, 1), 1);
        var underWay = BridgeTransfers.GetUnderWay(i);
        SentByHolders[i] = Vec.Where(tokens > 0, tokens * par * claimShare);
        BridgeTransfers.Step(tick, i, SentByHolders[i]);
        var left = Vec.Max(BridgeTransfers.GetUnderWay(i) - SentByHolders[i], 0);
        var waiting = Vec.Where(underWay > 0, Crossing[i] * Vec.Min(left / underWay, 1));
        var through = Crossing[i] - waiting;
        Crossing[i] = waiting + tokens;
        return through;
    }
}
