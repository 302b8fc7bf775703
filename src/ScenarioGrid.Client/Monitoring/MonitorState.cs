namespace ScenarioGrid.Client.Monitoring;

/// <summary>The answer of a monitor. Only <see cref="Pass"/> means that the limits are met.</summary>
/// <remarks>The default value is <see cref="Pending"/>, so a missing state never reads as a pass.</remarks>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorState")]
public enum MonitorState
{
    /// <summary>
    /// The monitor has no result yet, because it was added or resumed recently. A status also shows this instead of a
    /// pass while a newer snapshot awaits its evaluation.
    /// </summary>
    Pending = 0,

    /// <summary>The current configuration meets every limit on data that is not stale.</summary>
    Pass = 1,

    /// <summary>The current configuration exceeds a limit at 95 % confidence.</summary>
    Fail = 2,

    /// <summary>The current configuration is not shown to pass or to fail, or the data awaits confirmation.</summary>
    Open = 3,

    /// <summary>The data is older than the monitor allows, or the latest refresh of an instance has failed.</summary>
    Stale = 4,

    /// <summary>
    /// There is no valid result. An instance was removed, the campaign has become invalid, the store is unavailable, or
    /// the run was rejected, cancelled, incomplete, disputed or overdue.
    /// </summary>
    Error = 5,

    /// <summary>The monitor is paused and evaluates nothing.</summary>
    Paused = 6,
}
