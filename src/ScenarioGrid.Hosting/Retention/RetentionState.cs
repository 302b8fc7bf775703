namespace ScenarioGrid.Hosting.Retention;

/// <summary>The persistent state of the retention grain.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.RetentionState")]
internal sealed class RetentionState
{
    /// <summary>The period for the campaigns that people have submitted. Zero means for ever.</summary>
    [Id(0)]
    public TimeSpan Period { get; set; }

    /// <summary>Number of campaigns deleted so far.</summary>
    [Id(1)]
    public long DeletedCount { get; set; }

    /// <summary>The period for the runs of monitors, or null until a silo has reported one.</summary>
    [Id(2)]
    public TimeSpan? MonitorRunPeriod { get; set; }

    /// <summary>The period for old snapshots and history entries, or null until a silo has reported one.</summary>
    [Id(3)]
    public TimeSpan? HistoryPeriod { get; set; }
}
