namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>The pause after a theft. With <c>pauseTime: none</c>, it closes the protocol permanently.</summary>
/// <remarks>On a path with such a closure, waits, queues, their costs and the downtime are infinite.</remarks>
public static class Closure
{
    /// <summary>The flag that censors the measures of waiting, as seen from the owner of the condition.</summary>
    public const string Flag = nameof(Condition) + "." + nameof(Condition.IsClosed);

    /// <summary>Starts the pause on the given paths, and returns the remaining time of the pause on all.</summary>
    public static Vec Pause(this Condition condition, Quantity<Second> pauseTime, Mask starts, Vec remaining, int i)
    {
        condition.IsClosed[i] |= starts & pauseTime.IsNone;
        return Vec.Select(starts, GetSeconds(pauseTime), remaining);
    }

    /// <summary>Returns the duration of a pause. Lanes must stay finite, so an endless one lasts 1,000 years.</summary>
    internal static double GetSeconds(Quantity<Second> pauseTime) => Math.Min(pauseTime, 1000 * Tick.SecondsPerYear);
}
