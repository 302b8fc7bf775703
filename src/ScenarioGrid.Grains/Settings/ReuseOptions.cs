using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Grains.Settings;

/// <summary>The settings for the simulated values that the silos of a cluster keep in memory.</summary>
public sealed record ReuseOptions
{
    /// <summary>False if a campaign may use only the values that it has simulated itself.</summary>
    public bool SpansCampaigns { get; init; } = true;

    /// <summary>The memory for values on this silo.</summary>
    public long MaxBytes { get; init; } = Math.Min(1L << 30, HeapShare.Values.Bytes);

    /// <summary>The total time that one time slice may wait for values before it simulates them instead.</summary>
    public TimeSpan MaxWait { get; init; } = TimeSpan.FromSeconds(2);
}
