namespace ScenarioGrid.Grains.Coordination;

/// <summary>The latest durations of some kind of work, in seconds. They affect scheduling, never results.</summary>
internal sealed class RecentDurations
{
    /// <summary>The number of durations. It is small so that those with JIT compilation soon drop out.</summary>
    private const int Capacity = 32;

    private readonly double[] _seconds = new double[Capacity];
    private long _count;

    /// <summary>The mean, or null before the first measurement.</summary>
    public double? Mean => _count == 0 ? null : _seconds.Sum() / Math.Min(_count, Capacity);

    /// <summary>The maximum, or null before the first measurement.</summary>
    public double? Max => _count == 0 ? null : _seconds.Max();

    /// <summary>The minimum of the last three durations, or null before the first measurement.</summary>
    public double? LatestMin =>
        Enumerable.Range(1, (int)Math.Min(_count, 3)).Min(age => (double?)_seconds[(_count - age) % Capacity]);

    /// <summary>True if there are enough durations for a stable mean.</summary>
    public bool IsRepresentative => _count >= Capacity / 2;

    public void Add(double seconds) => _seconds[_count++ % Capacity] = seconds;
}
