namespace ScenarioGrid.Client.Monitoring;

/// <summary>The event that a history entry records.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorEntryKind")]
public enum MonitorEntryKind
{
    /// <summary>The current configuration has a verdict. The entry has the results of the limits. It has no run if
    /// the snapshots were not simulated, and an exact figure breaches a limit.</summary>
    Evaluation = 0,

    /// <summary>The state has changed without a new result, for example because the data has become stale.</summary>
    StateChange = 1,

    /// <summary>The full sweep that followed a worse result has ended. The entry has its recommendation.</summary>
    Sweep = 2,

    /// <summary>Snapshots were not simulated, and have no verdict. The reason names them and the cause.</summary>
    Skipped = 3,
}
