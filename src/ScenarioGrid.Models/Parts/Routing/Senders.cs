using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>The value that other instances send across a bridge, and its place in the bridge's queue.</summary>
/// <remarks>
/// It waits behind the requests that came earlier, and uses the same limits and funds. The direction of a transfer is
/// not modelled, so every transfer counts as an outflow. Senders share each release in proportion to their waiting
/// value.
/// </remarks>
/// <param name="initialClaims">Value of all claims on the bridge at the start, or 0 if it issues none.</param>
/// <param name="initialBacking">Share of those claims that it holds at the start.</param>
public sealed class Senders(double initialClaims, double initialBacking) : Part
{
    private const int Cohorts = 12;

    /// <summary>Value that other instances sent in the previous tick.</summary>
    public Lane<Usd> Sent { get; } = Lane.Inbox<Usd>();

    /// <summary>Part of that value that holders of the bridged token redeem.</summary>
    public Lane<Usd> SentByHolders { get; } = Lane.Inbox<Usd>();

    /// <summary>Value of all claims on the bridge at the start, or 0 if it issues none.</summary>
    [Bounds(0)] public Lane<Usd> InitialClaims { get; } = Lane.Output<Usd>(initialClaims);

    /// <summary>Backing at the start, published for the market of the bridged token.</summary>
    [Bounds(0, 1)] public Lane<Fraction> InitialBacking { get; } = Lane.Output<Fraction>(initialBacking);

    /// <summary>Value of consecutive requests from all users since the oldest waiting sender's, newest first.</summary>
    public Lane<Usd> SenderCohortLength { get; } = Lane.State<Usd>(0, Cohorts);

    /// <summary>Senders' part of that value.</summary>
    public Lane<Usd> SenderCohortValue { get; } = Lane.State<Usd>(0, Cohorts);

    /// <summary>Senders' value in the queue.</summary>
    public Lane<Usd> SentQueued { get; } = Lane.State<Usd>();

    /// <summary>Senders' value that exceeds the claims on the bridge, and waits for new deposits.</summary>
    public Lane<Usd> SentExcess { get; } = Lane.State<Usd>();

    /// <summary>Growth of that excess in this tick.</summary>
    public Lane<Usd> ExcessChange { get; } = Lane.State<Usd>();

    /// <summary>Time for which there has been such an excess.</summary>
    public Lane<Second> ExcessAge { get; } = Lane.State<Second>();

    /// <summary>Share of the senders' waiting value that the bridge released in this tick.</summary>
    [Bounds(0, 1)] public Lane<Fraction> ReleasedShare { get; } = Lane.Output<Fraction>();

    /// <summary>Amount paid per dollar released, after any fee and any shortfall that is shared pro rata.</summary>
    [Bounds(0, 1)] public Lane<Fraction> PayoutRatio { get; } = Lane.Output<Fraction>(1);

    /// <summary>Time that a transfer takes apart from its wait in the queue.</summary>
    [Bounds(0)] public Lane<Second> TransitTime { get; } = Lane.Output<Second>();

    /// <summary>Returns the senders' value that joins the queue, which is at most the given room.</summary>
    public Vec Admit(int i, Vec room)
    {
        var offered = SentExcess[i] + Sent[i];
        var admitted = Vec.Min(offered, room);
        SentExcess[i] = offered - admitted;
        ExcessChange[i] = Sent[i] - admitted;
        return admitted;
    }

    /// <summary>Returns how long value has waited for new deposits. Call it once in every tick.</summary>
    public Vec FollowExcess(in Tick tick, int i) =>
        ExcessAge[i] = Vec.Where(SentExcess[i] > 0, ExcessAge[i] + tick.Seconds);

    /// <summary>Follows the senders' value through a tick, and publishes what they receive.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="admitted">The result of <see cref="Admit"/>.</param>
    /// <param name="requests">The tick's requests, including the senders', and the queue after its payments.</param>
    /// <param name="payoutRatio">Amount paid per dollar released.</param>
    /// <param name="transitTime">Time that a transfer takes apart from the queue.</param>
    public void Release(int i, Vec admitted, (Vec Joined, Vec Queue) requests, Vec payoutRatio, Vec transitTime)
    {
        PayoutRatio[i] = payoutRatio;
        TransitTime[i] = transitTime;
        ReleasedShare[i] = 0;
        var isWaiting = SentQueued[i] + admitted > 0;
        if (isWaiting.None)
        {
            return;
        }

        var cohorts = new QueueCohorts(SenderCohortLength, SenderCohortValue);
        cohorts.Add(i, Vec.Where(isWaiting, requests.Joined), admitted);
        var (kept, released) = cohorts.Keep(i, requests.Queue);
        SentQueued[i] = kept;
        ReleasedShare[i] = Vec.Where(released > 0, released / (released + kept + SentExcess[i]));
    }
}
