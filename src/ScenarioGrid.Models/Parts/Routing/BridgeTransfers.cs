using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>Dollars on their way to another chain, through the bridge in the slot <c>bridge</c> if it is set.</summary>
/// <remarks>
/// They first wait in the bridge's queue, and then travel for the bridge's transit time plus any delay of the sender.
/// A later pause does not stop what the bridge has released.
/// </remarks>
/// <param name="ownDelay">Time that the sender needs in addition to the bridge, in seconds.</param>
public sealed class BridgeTransfers(double ownDelay) : Part
{
    private const int Cohorts = 16;

    /// <summary>Value sent to the bridge in this tick.</summary>
    public Lane<Usd> SentToBridge { get; } = Lane.Push<Usd>("bridge.sent");

    /// <summary>Share of the waiting value that the bridge released in this tick.</summary>
    public Lane<Fraction> BridgeReleasedShare { get; } = Lane.Input<Fraction>("bridge.releasedShare", fallback: 1);

    /// <summary>Amount that the bridge pays per dollar released.</summary>
    public Lane<Fraction> BridgePayoutRatio { get; } = Lane.Input<Fraction>("bridge.payoutRatio", fallback: 1);

    /// <summary>Publicly known share of its claims that the bridge can pay.</summary>
    public Lane<Fraction> BridgeBacking { get; } = Lane.Input<Fraction>("bridge.knownBacking", fallback: 1);

    /// <summary>Time that the bridge takes apart from its queue, or -1 without a bridge.</summary>
    public Lane<Second> BridgeTransitTime { get; } = Lane.Input<Second>("bridge.transitTime", fallback: -1);

    /// <summary>True once the bridge has begun a pause that never ends.</summary>
    public FlagLane BridgeIsClosed { get; } = FlagLane.Input("bridge.isClosed", fallback: false);

    /// <summary>Share of its requests that the bridge can serve while it operates.</summary>
    public Lane<Fraction> BridgeServedShare { get; } = Lane.Input<Fraction>("bridge.servedShare", fallback: 1);

    /// <summary>Value that the bridge has not released.</summary>
    public Lane<Usd> AtBridge { get; } = Lane.State<Usd>();

    /// <summary>Value that has been released and has not arrived.</summary>
    public Lane<Usd> Travelling { get; } = Lane.State<Usd>();

    /// <summary>Length of each of the periods in which that value was released, the newest first.</summary>
    public Lane<Second> TravelSeconds { get; } = Lane.State<Second>(0, Cohorts);

    /// <summary>Value that was released in each of those periods.</summary>
    public Lane<Usd> TravelValue { get; } = Lane.State<Usd>(0, Cohorts);

    /// <summary>Returns the paths with a bridge, on which value arrives at least one tick later.</summary>
    public Mask HasBridge(int i) => BridgeTransitTime[i] >= 0;

    /// <summary>Returns the value that has been sent and has not arrived.</summary>
    public Vec GetUnderWay(int i) => AtBridge[i] + Travelling[i];

    /// <summary>Returns the same value, with claims on the bridge valued at its known backing.</summary>
    public Vec GetExpected(int i) => AtBridge[i] * BridgeBacking[i] + Travelling[i];

    /// <summary>Returns the dollars that can still arrive if a further value is sent, however long they take.</summary>
    public Vec GetReachable(int i, Vec unsent) => Travelling[i]
        + Vec.Where(!BridgeIsClosed[i], (AtBridge[i] + unsent) * BridgePayoutRatio[i] * BridgeServedShare[i]);

    /// <summary>Sends the value that left in the previous tick. Call it once in every tick.</summary>
    /// <returns>The value that arrives, and the bridge's fee and shortfall on what it released.</returns>
    public (Vec Arrived, Vec Lost) Step(in Tick tick, int i, Vec sent)
    {
        SentToBridge[i] = sent;
        if ((GetUnderWay(i) + sent > 0).None)
        {
            return default;
        }

        var hasBridge = HasBridge(i);
        var released = Vec.Select(hasBridge, AtBridge[i] * BridgeReleasedShare[i], sent);
        AtBridge[i] = Vec.Where(hasBridge, AtBridge[i] - released + sent);
        var paid = released * BridgePayoutRatio[i];

        // The value left one tick ago, and needed another to reach a bridge. Both count towards its delay.
        var delay = ownDelay - tick.Seconds + Vec.Where(hasBridge, BridgeTransitTime[i] - tick.Seconds);
        var line = new QueueCohorts(TravelSeconds, TravelValue);
        line.Add(i, tick.Seconds, paid);
        var (travelling, arrived) = line.Keep(i, delay);
        Travelling[i] = travelling;
        return (arrived, released - paid);
    }
}
