namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>
/// The progress of a price manipulation that may be repeated. A round consists of the hold, the pay-off and the
/// unwinding of the trades.
/// </summary>
public sealed class ManipulationRounds : Part
{
    /// <summary>Time in seconds within which two instants count as the same, despite rounding errors.</summary>
    private const double TimeTolerance = 1e-6;

    /// <summary>Ticks from the pay-off until the earliest end of a round.</summary>
    private const double ClosingTicks = 3;

    /// <summary>Index of the tick in which the current round started, or -1 while the attacker waits.</summary>
    public Lane<Count> StartTick { get; } = Lane.State<Count>(-1);

    /// <summary>Index of the last tick of the hold, or -1 until that tick.</summary>
    public Lane<Count> LastHoldTick { get; } = Lane.State<Count>(-1);

    /// <summary>Index of the last tick before the oracle shows the target price, or -1 until that tick.</summary>
    public Lane<Count> PayoffTick { get; } = Lane.State<Count>(-1);

    /// <summary>Index of the tick in which the loan is requested, or -1 until that tick.</summary>
    public Lane<Count> RequestTick { get; } = Lane.State<Count>(-1);

    /// <summary>Time from the onset until the attacker began to wait for the current round.</summary>
    public Lane<Second> WaitDelay { get; } = Lane.State<Second>();

    /// <summary>Time at which the hold begins.</summary>
    public Lane<Second> HoldStart { get; } = Lane.State<Second>();

    /// <summary>Time at which the planned hold ends.</summary>
    public Lane<Second> PlannedEnd { get; } = Lane.State<Second>();

    /// <summary>Time at which the simulated hold ends, after it was rounded up to whole ticks.</summary>
    public Lane<Second> SimulatedEnd { get; } = Lane.State<Second>();

    /// <summary>Time at which the oracle is expected to show the target price.</summary>
    public Lane<Second> PayoffTime { get; } = Lane.State<Second>();

    /// <summary>Multiple of the fair price that the current round aims for, or the best one while waiting.</summary>
    public Lane<Number> RoundMultiple { get; } = Lane.State<Number>(1);

    /// <summary>Number of a feed's venues that the current round pushes.</summary>
    public Lane<Count> RoundVenues { get; } = Lane.State<Count>();

    /// <summary>Gross gain of all earlier rounds.</summary>
    public Lane<Usd> EarlierGain { get; } = Lane.State<Usd>();

    /// <summary>Cost of all earlier rounds.</summary>
    public Lane<Usd> EarlierCost { get; } = Lane.State<Usd>();

    /// <summary>True once the attacker has had a profit at the end of a round.</summary>
    public FlagLane HasProfited { get; } = FlagLane.State();

    /// <summary>Number of rounds, including those that were added because the ticks were too long for them.</summary>
    [Bounds(0)] public Lane<Number> Rounds { get; } = Lane.Output<Number>(0, Aggregation.Final);

    /// <summary>Returns the paths on which a round is in progress.</summary>
    public Mask IsActive(int i) => StartTick[i] >= 0;

    /// <summary>Starts a round. The oracle sees a push from the end of the tick in which it is sent.</summary>
    public void Begin(in Tick tick, int i, Mask starts, Vec plannedHold, Vec simulatedHold, Vec publicationDelay)
    {
        StartTick[i] = Vec.Select(starts, tick.Index, StartTick[i]);
        HoldStart[i] = Vec.Select(starts, tick.End, HoldStart[i]);
        PlannedEnd[i] = Vec.Select(starts, tick.End + plannedHold, PlannedEnd[i]);
        SimulatedEnd[i] = Vec.Select(starts, tick.End + simulatedHold, SimulatedEnd[i]);
        PayoffTime[i] = Vec.Select(starts, SimulatedEnd[i] + publicationDelay, PayoffTime[i]);
        Rounds[i] += starts.ToIndicator();
    }

    /// <summary>Advances the round by a tick, and returns the pushes of that tick.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="requestDelay">Time from the pay-off to the loan. Any delay takes at least a tick.</param>
    public PriceHold Advance(in Tick tick, int i, Vec requestDelay)
    {
        var nextEnd = tick.End + tick.NextSeconds + TimeTolerance;
        var holds = IsActive(i) & (LastHoldTick[i] < 0);
        LastHoldTick[i] = Vec.Select(holds & (SimulatedEnd[i] <= nextEnd), tick.Index, LastHoldTick[i]);
        var awaitsPayoff = IsActive(i) & (PayoffTick[i] < 0);
        PayoffTick[i] = Vec.Select(awaitsPayoff & (PayoffTime[i] <= nextEnd), tick.Index, PayoffTick[i]);
        var awaitsRequest = IsActive(i) & (RequestTick[i] < 0) & (!awaitsPayoff | (requestDelay <= 0));
        var requests = awaitsRequest & (PayoffTime[i] + requestDelay <= nextEnd);
        RequestTick[i] = Vec.Select(requests, tick.Index, RequestTick[i]);
        return new PriceHold(holds, Vec.Min(PlannedEnd[i] - tick.End, tick.NextSeconds));
    }

    /// <summary>Returns the paths on which the previous tick sent a push.</summary>
    public Mask FollowsPush(in Tick tick, int i) =>
        IsActive(i) & (StartTick[i] < tick.Index) & ((LastHoldTick[i] < 0) | (LastHoldTick[i] >= tick.Index - 1));

    /// <summary>Returns the number of ticks since the pay-off tick, or -1 before it.</summary>
    public Vec TicksAfterPayoff(in Tick tick, int i) => Vec.Select(PayoffTick[i] >= 0, tick.Index - PayoffTick[i], -1);

    /// <summary>Returns the number of ticks since the request for the loan, or -1 before it.</summary>
    public Vec TicksAfterRequest(in Tick tick, int i) =>
        Vec.Select(RequestTick[i] >= 0, tick.Index - RequestTick[i], -1);

    /// <summary>Returns the paths on which the pay-off has been collected and a further time has passed.</summary>
    public Mask HasWaited(in Tick tick, int i, Vec seconds) => (TicksAfterPayoff(tick, i) >= ClosingTicks)
        & (TicksAfterRequest(tick, i) >= StrategicDefault.DelayTicks)
        & (tick.End + tick.NextSeconds >= PayoffTime[i] + seconds - TimeTolerance);

    /// <summary>
    /// Returns the number of further rounds that would have fitted into the one that ends now, if every tick were a
    /// block.
    /// </summary>
    /// <param name="tick">The tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="block">Time between blocks.</param>
    /// <param name="publicationDelay">Time from the end of a hold until the oracle shows the price.</param>
    /// <param name="recovery">Time that the attacker must wait after the pay-off.</param>
    public Vec CountSkippedRounds(in Tick tick, int i, Vec block, Vec publicationDelay, Vec recovery)
    {
        var nextStart = tick.End + tick.NextSeconds;
        var excess = tick.NextSeconds - block;
        var closing = Vec.Max(nextStart - PayoffTime[i] - ClosingTicks * excess, recovery);
        var shortest = PlannedEnd[i] - HoldStart[i] + publicationDelay + Vec.Max(closing, ClosingTicks * block);
        return Vec.Where(excess > TimeTolerance, Vec.Max((nextStart - HoldStart[i]) / shortest - 1, 0));
    }

    /// <summary>Ends the round, so that the attacker waits for another from the next tick.</summary>
    public void Restart(int i, Mask restarts, double timeSinceOnset, Vec gain, Vec cost)
    {
        StartTick[i] = Vec.Select(restarts, -1, StartTick[i]);
        LastHoldTick[i] = Vec.Select(restarts, -1, LastHoldTick[i]);
        PayoffTick[i] = Vec.Select(restarts, -1, PayoffTick[i]);
        RequestTick[i] = Vec.Select(restarts, -1, RequestTick[i]);
        WaitDelay[i] = Vec.Select(restarts, timeSinceOnset, WaitDelay[i]);
        EarlierGain[i] = Vec.Select(restarts, gain, EarlierGain[i]);
        EarlierCost[i] = Vec.Select(restarts, cost, EarlierCost[i]);
        HasProfited[i] |= restarts & (gain > cost);
    }
}
