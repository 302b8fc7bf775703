namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>The pause after a theft. With <c>pauseTime: none</c>, it closes the protocol permanently.</summary>
/// <remarks>On a path with such a closure, waits, queues, their costs and the downtime are infinite.</remarks>
/// <param name="pauseTime">Duration of the pause.</param>
public sealed class Closure(Quantity<Second> pauseTime) : Part
{
    /// <summary>The flag that censors the measures of waiting, as seen from the owner of this part.</summary>
    internal const string Flag = nameof(Closure) + "." + nameof(IsClosed);

    /// <summary>True once a pause has begun that never ends.</summary>
    public FlagLane IsClosed { get; } = FlagLane.Output();

    /// <summary>Starts the pause on the given paths, and returns the remaining time of the pause on all.</summary>
    public Vec Pause(int i, Mask starts, Vec remaining)
    {
        IsClosed[i] |= starts & pauseTime.IsNone;
        return Vec.Select(starts, GetSeconds(pauseTime), remaining);
    }

    /// <summary>Returns the duration of a pause. Lanes must stay finite, so an endless one lasts 1,000 years.</summary>
    internal static double GetSeconds(Quantity<Second> pauseTime) => Math.Min(pauseTime, 1000 * Tick.SecondsPerYear);
}
