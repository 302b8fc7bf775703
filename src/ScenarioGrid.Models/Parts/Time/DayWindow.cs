namespace ScenarioGrid.Models.Parts.Time;

/// <summary>
/// A rolling 24-hour sum in hourly buckets. It is conservative, because an amount stays in the sum for 24 to 25 hours.
/// </summary>
public sealed class DayWindow : Part
{
    /// <summary>Amounts added in the current hour and in each of the previous 24.</summary>
    public RingBuffer<Usd> Hours { get; } = new(25);

    /// <summary>Sum of all hourly buckets.</summary>
    public Lane<Usd> Sum { get; } = Lane.State<Usd>();

    /// <summary>Advances the window to the start of the tick.</summary>
    public void Begin(in Tick tick) => Hours.Begin(tick, 3600);

    /// <summary>Removes the amounts that are more than 24 hours old, and returns their sum.</summary>
    public Vec RemoveExpired(int i)
    {
        for (var age = 0; age < Hours.OpenedCount; age++)
        {
            Sum[i] = Vec.Max(Sum[i] - Hours[age, i], 0);
        }

        return Hours.Open(i, 0);
    }

    /// <summary>Adds an amount to the current hour.</summary>
    public void Add(int i, Vec value)
    {
        Hours[0, i] += value;
        Sum[i] += value;
    }
}
