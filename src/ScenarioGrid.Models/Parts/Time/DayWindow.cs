namespace ScenarioGrid.Models.Parts.Time;

/// <summary>What was added in the last 24 hours, in whole hours, rounded to the strict side.</summary>
public sealed class DayWindow : Part
{
    /// <summary>What was added in the present hour and in each of the 24 before it.</summary>
    public Ring<Usd> Hours { get; } = new(25);

    /// <summary>Sum of those.</summary>
    public Lane<Usd> Sum { get; } = Lane.State<Usd>();

    /// <summary>Tells the time.</summary>
    public void Begin(in Tick tick) => Hours.Begin(tick, 3600);

    /// <summary>Forgets what is older than 24 hours, and returns it.</summary>
    public Vec Turn(int i)
    {
        for (var age = 0; age < Hours.Opened; age++)
        {
            Sum[i] = Vec.Max(Sum[i] - Hours[age, i], 0);
        }

        return Hours.Open(i, 0);
    }

    /// <summary>Adds to the present hour.</summary>
    public void Add(int i, Vec value)
    {
        Hours[0, i] += value;
        Sum[i] += value;
    }
}
