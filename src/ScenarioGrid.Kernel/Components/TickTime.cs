namespace ScenarioGrid.Kernel.Components;

/// <summary>The place of one tick in the time grid of a scenario. All times are in seconds.</summary>
/// <remarks>
/// A tick covers the time from <see cref="Start"/> up to <see cref="End"/>. Ticks can differ in length, because the
/// grid is finer around shocks and attacks. The end of a tick equals the start of the next one exactly.
/// </remarks>
public readonly record struct TickTime
{
    /// <summary>Zero-based ordinal of the tick.</summary>
    public required int Index { get; init; }

    /// <summary>Total number of ticks in a path.</summary>
    public required int Count { get; init; }

    /// <summary>Time from the start of the scenario to the start of the tick.</summary>
    public required double Start { get; init; }

    /// <summary>Time from the start of the scenario to the end of the tick.</summary>
    public required double End { get; init; }

    /// <summary>Length of the tick.</summary>
    public required double Seconds { get; init; }

    /// <summary>Start of the previous tick. For the first tick, this is the negative of its length.</summary>
    public required double PreviousStart { get; init; }

    /// <summary>Length of the previous tick. For the first tick, this is its own length.</summary>
    public required double PreviousSeconds { get; init; }

    /// <summary>Length of the next tick. For the last tick, this is its own length.</summary>
    public required double NextSeconds { get; init; }

    /// <summary>Length of the scenario.</summary>
    public required double Horizon { get; init; }

    /// <summary>
    /// A number that identifies the tick's random numbers. No two ticks of a grid have the same counter. The highest
    /// bit must be 0.
    /// </summary>
    public required ulong RandomCounter { get; init; }

    /// <summary>Returns a tick of a grid in which all ticks have the same length.</summary>
    /// <param name="index">Zero-based ordinal of the tick.</param>
    /// <param name="count">Total number of ticks.</param>
    /// <param name="seconds">Length of every tick.</param>
    public static TickTime Uniform(int index, int count, double seconds) => new()
    {
        Index = index,
        Count = count,
        Start = index * seconds,
        End = (index + 1L) * seconds,
        Seconds = seconds,
        PreviousStart = (index - 1L) * seconds,
        PreviousSeconds = seconds,
        NextSeconds = seconds,
        Horizon = count * seconds,
        RandomCounter = (uint)index,
    };
}
