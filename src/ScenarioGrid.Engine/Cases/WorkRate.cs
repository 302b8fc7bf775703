namespace ScenarioGrid.Engine.Cases;

/// <summary>The measured speed of a campaign's tasks. Any thread may use it. It never affects a result.</summary>
public sealed class WorkRate
{
    private readonly Lock _lock = new();
    private double _seconds;
    private long _pathTicks;

    /// <summary>The time that all tasks have taken.</summary>
    public double Seconds => Volatile.Read(ref _seconds);

    /// <summary>The mean time that one worker needs for one tick of one path, or 0 before any measurement.</summary>
    public double SecondsPerPathTick
    {
        get
        {
            lock (_lock)
            {
                return _pathTicks > 0 ? _seconds / _pathTicks : 0;
            }
        }
    }

    /// <summary>Adds the duration and the work of a task. One that has simulated nothing does not count.</summary>
    public void Add(double seconds, long pathTicks)
    {
        lock (_lock)
        {
            _seconds += pathTicks > 0 ? seconds : 0;
            _pathTicks += pathTicks;
        }
    }
}
