using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Bridges.Parts;

/// <summary>The access of a thief whose false messages a bridge accepts. It lasts until the theft is stopped.</summary>
/// <remarks>
/// <para>
/// Lying nodes, corrupt validators, an unrefuted claim and a forged proof all vouch for any number of transfers, and
/// those stay valid. A token bucket or a quota binds the thief throughout. A governor gives its allowance at once, and
/// releases the transfers that it holds after 24 hours, unless the bridge has paused by then. With the value held V,
/// the time t = detectionTime + responseTime, and the netted inflow n per second:
/// </para>
/// <code>
/// P(late)   = exp(-(24 h - responseTime) / detectionTime)             at most 1
/// allowance = dailyLimit + max(n - outflow that is not large, 0) * 24 h
/// early     = min(V, allowance + n * min(t, 24 h), bucket or quota after t)
/// late      = min(V, bucket after detectionTime + max(24 h, responseTime))
/// mean loss = early + P(late) * (late - early)                        without a governor, early
/// </code>
/// <para>Source: Wormhole whitepaper 0007 (the governor only delays).</para>
/// </remarks>
public sealed class FalseMessages(OutflowLimitParameters limits, DetectionParameters detection) : Part
{
    private const double Hold = TimeSpan.SecondsPerDay;

    private readonly double _lateShare = limits.HasGovernor
        ? LaneMath.Exp(-Math.Max(Hold - detection.ResponseTime, 0) / Math.Max(detection.DetectionTime, 1e-9))
        : 0;

    private readonly double _earlyLimit = Math.Min(
        limits.GetContractOutflow(detection.DetectionTime + detection.ResponseTime),
        limits.OpeningDailyAllowance
            + limits.NettedInflow * Math.Min(detection.DetectionTime + detection.ResponseTime, Hold));

    private readonly double _lateLimit =
        limits.GetContractOutflow(detection.DetectionTime + Math.Max(Hold, detection.ResponseTime));

    /// <summary>True while a thief has accepted messages.</summary>
    public FlagLane HasFalseMessages { get; } = FlagLane.State();

    /// <summary>True if a shock or an attack has caused them, so that no annual rate covers the theft.</summary>
    public FlagLane AreMessagesStaged { get; } = FlagLane.State();

    /// <summary>Value of the false messages that has not been paid.</summary>
    public Lane<Usd> UnpaidMessages { get; } = Lane.State<Usd>();

    /// <summary>Value that the governor still releases to the thief without a hold.</summary>
    public Lane<Usd> UnheldMessages { get; } = Lane.State<Usd>();

    /// <summary>Time until the governor releases the rest.</summary>
    public Lane<Second> MessageHold { get; } = Lane.State<Second>();

    /// <summary>Returns the mean loss from one theft.</summary>
    public Vec GetMeanLoss(Vec value)
    {
        var early = Vec.Min(value, _earlyLimit);
        return early + _lateShare * (Vec.Min(value, _lateLimit) - early);
    }

    /// <summary>Gives a thief access, unless one has it already.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="accepted">The paths on which the bridge accepts false messages in this tick.</param>
    /// <param name="isStaged">The paths on which a shock or an attack is the cause.</param>
    /// <param name="amount">The value of the messages.</param>
    /// <param name="dailyAllowance">The value that the governor has left for the thief.</param>
    public void Accept(int i, Mask accepted, Mask isStaged, Vec amount, Vec dailyAllowance)
    {
        var starts = accepted & !HasFalseMessages[i];
        HasFalseMessages[i] |= starts;
        AreMessagesStaged[i] = Mask.Select(starts, isStaged, AreMessagesStaged[i]);
        UnpaidMessages[i] = Vec.Select(starts, amount, UnpaidMessages[i] + Vec.Where(accepted, amount));
        UnheldMessages[i] = Vec.Select(starts, dailyAllowance, UnheldMessages[i]);
        MessageHold[i] = Vec.Select(starts, Hold, MessageHold[i]);
    }

    /// <summary>Returns the thief's access in this tick.</summary>
    public Intrusion GetIntrusion(int i) =>
        new(HasFalseMessages[i], HasFalseMessages[i], HasFalseMessages[i] & AreMessagesStaged[i]);

    /// <summary>Returns what the messages and the governor allow a thief who has no other access.</summary>
    public Theft.Bound GetBound(int i, Mask hasOtherAccess) => new(
        HasFalseMessages[i] & !hasOtherAccess, Vec.Min(UnpaidMessages[i], UnheldMessages[i]), MessageHold[i],
        UnpaidMessages[i]);

    /// <summary>Records the theft of a tick.</summary>
    public void Record(in Tick tick, int i, in Theft.Outcome outcome)
    {
        var stolen = Vec.Where(HasFalseMessages[i], outcome.Stolen);
        UnpaidMessages[i] = Vec.Max(UnpaidMessages[i] - stolen, 0);
        var inflow = Vec.Where(HasFalseMessages[i], limits.NettedInflow * tick.Seconds);
        UnheldMessages[i] = Vec.Max(UnheldMessages[i] + inflow - stolen, 0);
        MessageHold[i] -= Vec.Where(HasFalseMessages[i], tick.Seconds);
        HasFalseMessages[i] &= !outcome.IsStopped;
    }
}
