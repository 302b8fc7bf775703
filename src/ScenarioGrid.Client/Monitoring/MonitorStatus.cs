namespace ScenarioGrid.Client.Monitoring;

/// <summary>The state of a monitor at the time of the request.</summary>
/// <param name="Name">
/// The name by which the caller addresses the monitor. For an operator, the name of another owner's monitor has the
/// form <c>name@owner</c>.
/// </param>
/// <param name="Owner">The user who added the monitor.</param>
/// <param name="State">
/// The answer of the monitor. It is never a pass while the data is stale or the monitor is paused.
/// </param>
/// <param name="Reason">The explanation of the state.</param>
/// <param name="Since">The time at which the monitor entered the state.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorStatus")]
[Immutable]
public sealed record MonitorStatus(
    [property: Id(0)] string Name,
    [property: Id(1)] string Owner,
    [property: Id(2)] MonitorState State,
    [property: Id(3)] string Reason,
    [property: Id(4)] DateTimeOffset Since)
{
    /// <summary>The name in the campaign file.</summary>
    [Id(5)]
    public string Campaign { get; init; } = "";

    /// <summary>The time between scheduled evaluations, or null if only new snapshots are evaluated.</summary>
    [Id(6)]
    public TimeSpan? Interval { get; init; }

    /// <summary>The age above which data is stale.</summary>
    [Id(7)]
    public TimeSpan MaxDataAge { get; init; }

    /// <summary>The names of the webhooks that receive the alerts.</summary>
    [Id(8)]
    public string[] Webhooks { get; init; } = [];

    /// <summary>The newest snapshots that the monitor has seen. They may not have been evaluated yet.</summary>
    [Id(9)]
    public MonitorInput[] Inputs { get; init; } = [];

    /// <summary>
    /// The time of the oldest data behind the latest result, without fixed references. It is null if there is no
    /// result.
    /// </summary>
    [Id(10)]
    public DateTimeOffset? DataTime { get; init; }

    /// <summary>The latest evaluation, or null if there is none. Its state may be out of date.</summary>
    [Id(11)]
    public MonitorEntry? LastEvaluation { get; init; }

    /// <summary>The latest sweep that has ended, or null if there is none or a later evaluation has passed.</summary>
    [Id(12)]
    public MonitorEntry? LastSweep { get; init; }

    /// <summary>The id of the evaluation in progress, or null.</summary>
    [Id(13)]
    public string? ActiveRun { get; init; }

    /// <summary>The id of the sweep in progress, or null.</summary>
    [Id(14)]
    public string? ActiveSweep { get; init; }

    /// <summary>The number of alerts that a webhook has not accepted yet.</summary>
    [Id(15)]
    public int UndeliveredAlerts { get; init; }

    /// <summary>The number of the newest history entry, or 0 if there is none.</summary>
    [Id(16)]
    public long Entries { get; init; }
}
