namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>A harmful action that takes effect after a delay, unless it is detected and stopped first.</summary>
/// <remarks>
/// <code>
/// Pr(takes effect) = missProbability + (1 - missProbability) * exp(-delay / meanReactionTime)
/// </code>
/// <para>
/// Only one action is pending at a time. The result does not depend on the tick length, because the earlier of the two
/// events wins even if both fall within one tick.
/// </para>
/// </remarks>
public sealed class InterventionWindow : Part
{
    /// <summary>Reaction time that stands for an action that is never detected.</summary>
    public const double Never = 1e18;

    /// <summary>True while an action is pending.</summary>
    public FlagLane IsPending { get; } = FlagLane.State();

    /// <summary>Time until the pending action takes effect.</summary>
    public Lane<Second> TimeRemaining { get; } = Lane.State<Second>();

    /// <summary>Time until the pending action is stopped.</summary>
    public Lane<Second> TimeToIntervention { get; } = Lane.State<Second>();

    /// <summary>Returns the probability that an action started now takes effect.</summary>
    public static Vec SuccessProbability(Vec delay, Vec meanReactionTime, Vec missProbability) =>
        missProbability + (1 - missProbability) * LaneMath.Exp(-delay / meanReactionTime);

    /// <summary>Starts an action on the given paths, which must have no other action pending.</summary>
    public void Begin(int i, Mask starts, Vec delay, Vec meanReactionTime, Vec missProbability, Vec uniform)
    {
        IsPending[i] |= starts;
        TimeRemaining[i] = Vec.Select(starts, delay, TimeRemaining[i]);

        // A draw up to missProbability means a miss. Higher draws are rescaled to give an exponential reaction time.
        var rescaled = Vec.Max(uniform - missProbability, 1e-300) / Vec.Max(1 - missProbability, 1e-300);
        var reactionTime = Vec.Select(uniform > missProbability, -meanReactionTime * LaneMath.Log(rescaled), Never);
        TimeToIntervention[i] = Vec.Select(starts, reactionTime, TimeToIntervention[i]);
    }

    /// <summary>
    /// Advances the delay timer by <paramref name="running"/> and the detection timer by <paramref name="seconds"/>.
    /// Returns the paths on which the delay expires before the action is stopped.
    /// </summary>
    public Mask Step(int i, Vec running, Vec seconds, out Mask stopped)
    {
        var pending = IsPending[i];
        TimeRemaining[i] -= Vec.Where(pending, running);
        TimeToIntervention[i] -= Vec.Where(pending, seconds);
        stopped = pending & (TimeToIntervention[i] <= 0) & (TimeToIntervention[i] <= TimeRemaining[i]);
        var expires = pending & !stopped & (TimeRemaining[i] <= 0);
        IsPending[i] &= !(stopped | expires);
        return expires;
    }
}
