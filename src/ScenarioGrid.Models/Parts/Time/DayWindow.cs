namespace ScenarioGrid.Models.Parts.Time;

/// <summary>What was added in the last 24 hours, in whole hours, rounded to the strict side.</summary>
public sealed class DayWindow : Part
{
    /// <summary>The present hour and 24 whole ones before it.</summary>
    private const int Hours = 25;

    private int _hour, _turned;

    /// <summary>What was added in each hour.</summary>
    public Lane<Usd> ByHour { get; } = Lane.State<Usd>(rows: Hours);

    /// <summary>Sum of those.</summary>
    public Lane<Usd> Sum { get; } = Lane.State<Usd>();

    /// <summary>Tells the time.</summary>
    public void Begin(in Tick tick)
    {
        var hour = Math.Floor(tick.Start / 3600);
        var before = tick.Index == 0 ? hour : Math.Floor(tick.StartBefore / 3600);
        _turned = (int)Math.Min(hour - before, Hours);
        _hour = (int)(hour - Hours * Math.Floor(hour / Hours));
    }

    /// <summary>Forgets what is older than 24 hours, and returns it.</summary>
    public Vec Turn(int i)
    {
        var old = Vec.Zero;
        for (var turn = 0; turn < _turned; turn++)
        {
            ref var hour = ref ByHour[(_hour + Hours - turn) % Hours, i];
            Sum[i] = Vec.Max(Sum[i] - hour, 0);
            old += hour;
            hour = 0;
        }

        return old;
    }

    /// <summary>Adds to the present hour.</summary>
    public void Add(int i, Vec value)
    {
        ByHour[_hour, i] += value;
        Sum[i] += value;
    }
}
