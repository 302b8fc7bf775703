namespace ScenarioGrid.Models.Parts.Time;

/// <summary>
/// A division of a tick into substeps, for logic that is cheap and faster than the tick. The substeps shorten towards
/// the end of the tick, because other components read only the state at its end.
/// </summary>
/// <remarks>
/// Counting back from the end, substep k lasts max(12 s, 4 s * k). A tick of ten minutes has 17 substeps, and a tick of
/// an hour has 42. If the last substep is shorter than 12 s, the lengths first double until they reach 12 s. A tick
/// that is no longer than the last substep is not divided.
/// </remarks>
/// <param name="lastSeconds">Length of the last substep, above 0 and at most <see cref="BaseSeconds"/>.</param>
internal sealed class Substeps(double lastSeconds = Substeps.BaseSeconds)
{
    /// <summary>Usual length of the last substeps, which is the time between Ethereum's blocks.</summary>
    public const double BaseSeconds = 12;

    private const double GrowthSeconds = 4;
    private const int MaxCount = 256;

    // Times before the end of the tick at which substeps meet, from the end backwards.
    private readonly double[] _ages = new double[MaxCount + 1];
    private double _seconds;

    /// <summary>Number of substeps in this tick.</summary>
    public int Count { get; private set; }

    /// <summary>Returns a substep, where 0 is the earliest.</summary>
    public Substep this[int index] => new(_ages[Count - 1 - index], _ages[Count - index] - _ages[Count - 1 - index]);

    /// <summary>Divides a tick.</summary>
    public void Begin(in Tick tick)
    {
        if (_seconds == tick.Seconds)
        {
            return;
        }

        _seconds = tick.Seconds;
        var length = lastSeconds;
        for (Count = 1; Count < MaxCount && _ages[Count - 1] + length < _seconds * (1 - 1e-9); Count++)
        {
            _ages[Count] = _ages[Count - 1] + length;
            length = Math.Min(2 * length, Math.Max(BaseSeconds, GrowthSeconds * (Count + 1)));
        }

        _ages[Count] = _seconds;
    }
}

/// <summary>A part of a tick.</summary>
/// <param name="Age">Time from the end of the substep to the end of the tick, in seconds.</param>
/// <param name="Seconds">Length of the substep.</param>
public readonly record struct Substep(double Age, double Seconds);
