namespace ScenarioGrid.Client.Monitoring;

/// <summary>The event that a history entry records.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorEntryKind")]
public enum MonitorEntryKind
{
    /// <summary>A run of the current configuration has completed. The entry has the results of the limits.</summary>
    Evaluation = 0,

    /// <summary>The state has changed without a new result, for example because the data has become stale.</summary>
    StateChange = 1,

    /// <summary>The full sweep that followed a worse result has ended. The entry has its recommendation.</summary>
    Sweep = 2,
}
