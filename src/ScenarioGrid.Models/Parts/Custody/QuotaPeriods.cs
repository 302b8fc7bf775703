namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>The fixed periods of a quota on outflows.</summary>
/// <remarks>All transfers of a tick count in the periods that start in it, if any does.</remarks>
/// <param name="period">Length of a period in seconds.</param>
public sealed class QuotaPeriods(double period) : Part
{
    /// <summary>Share of a period within which two times are the same.</summary>
    private const double Tolerance = 1e-9;

    private double _seconds;

    /// <summary>Time from the end of the tick until the next period starts.</summary>
    public Lane<Second> TimeToNextPeriod { get; } = Lane.State<Second>();

    /// <summary>Share of the tick that one period covers, which is at most 1.</summary>
    internal double ShareOfTick => Math.Min(period / _seconds, 1);

    internal void Begin(in Tick tick) => _seconds = tick.Seconds;

    /// <summary>Moves to the end of the tick, and returns the number of periods that start in it.</summary>
    internal Vec Advance(int i)
    {
        var started = CountStarts(_seconds - TimeToNextPeriod[i]);
        TimeToNextPeriod[i] = Vec.Max(TimeToNextPeriod[i] + started * period - _seconds, 0);
        return started;
    }

    /// <summary>Starts a period with the tick on some paths, and returns the number that then start in it.</summary>
    internal Vec Restart(int i, Mask where)
    {
        var started = CountStarts(_seconds);
        TimeToNextPeriod[i] = Vec.Select(where, Vec.Max(started * period - _seconds, 0), TimeToNextPeriod[i]);
        return started;
    }

    /// <summary>Returns the number of periods that start in the tick, but after the given seconds of it.</summary>
    internal Vec CountAfter(int i, Vec time) => Vec.Max(CountStarts(_seconds + TimeToNextPeriod[i] - time) - 1, 0);

    /// <summary>Returns the time from the middle of the tick until a value has left, or 0 for no value.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="value">Value that exceeds the quota at the end of the tick.</param>
    /// <param name="quota">Value that each new period releases at once.</param>
    /// <param name="inflow">Value that inflows release per second.</param>
    internal Vec GetWait(int i, Vec value, double quota, double inflow)
    {
        var secondsPerDollar = 1 / Math.Max(inflow, 1e-9);
        var perPeriod = Math.Max(quota + inflow * period, 1e-9);
        var left = value - inflow * TimeToNextPeriod[i];
        var wholePeriods = Vec.Max(-Vec.Floor(Tolerance - left / perPeriod) - 1, 0);
        var inLastPeriod = Vec.Clamp((left - wholePeriods * perPeriod - quota) * secondsPerDollar, 0, period);
        var later = TimeToNextPeriod[i] + wholePeriods * period + inLastPeriod;
        var wait = Vec.Select(left > 0, later, value * secondsPerDollar) + 0.5 * Math.Min(_seconds, period);
        return Vec.Where(value > 0, Vec.Min(wait, Tick.SecondsPerYear));
    }

    /// <summary>Returns the number of periods that start within a time, if the first starts at once.</summary>
    private Vec CountStarts(Vec seconds) => Vec.Max(-Vec.Floor(Tolerance - seconds / period), 0);
}
