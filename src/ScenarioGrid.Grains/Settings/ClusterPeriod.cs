namespace ScenarioGrid.Grains.Settings;

/// <summary>A retention period on which the silos of a cluster have agreed, as this silo last heard of it.</summary>
public sealed class ClusterPeriod
{
    private long _ticks;

    /// <summary>The period. Zero means for ever, and is the value until the silos have agreed.</summary>
    public TimeSpan Value
    {
        get => new(Volatile.Read(ref _ticks));
        set => Volatile.Write(ref _ticks, value.Ticks);
    }
}
