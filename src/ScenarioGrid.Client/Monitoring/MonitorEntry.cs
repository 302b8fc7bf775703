using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>An entry in the history of a monitor.</summary>
/// <param name="Number">The position in the history, counted from 1 without gaps.</param>
/// <param name="Time">The time at which the entry was recorded.</param>
/// <param name="Kind">The event that the entry records.</param>
/// <param name="State">The state of the monitor after the event.</param>
/// <param name="PreviousState">The state of the monitor before the event.</param>
/// <param name="Reason">
/// The explanation of the state. For a sweep, it is the recommendation or the reason why there is none.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorEntry")]
[Immutable]
public sealed record MonitorEntry(
    [property: Id(0)] long Number,
    [property: Id(1)] DateTimeOffset Time,
    [property: Id(2)] MonitorEntryKind Kind,
    [property: Id(3)] MonitorState State,
    [property: Id(4)] MonitorState PreviousState,
    [property: Id(5)] string Reason)
{
    /// <summary>The id of the campaign that was run, or null. The run may have been removed since.</summary>
    [Id(6)]
    public string? Run { get; init; }

    /// <summary>
    /// The reason for the verdict of the run, or null if no run has completed. The run can pass although
    /// <see cref="State"/> is no pass, because the data is stale or awaits confirmation.
    /// </summary>
    [Id(7)]
    public StatusReason? RunReason { get; init; }

    /// <summary>The status to which <see cref="RunReason"/> belongs.</summary>
    public RunStatus? RunStatus => RunReason?.GetStatus();

    /// <summary>The snapshots on which the entry rests.</summary>
    [Id(8)]
    public MonitorInput[] Inputs { get; init; } = [];

    /// <summary>The results of the limits in the campaign's order. Without a run, it has the exact ones.</summary>
    [Id(9)]
    public LimitReading[] Limits { get; init; } = [];

    /// <summary>Sentences that describe how the inputs differ from those of the previous evaluation.</summary>
    [Id(10)]
    public string[] Changes { get; init; } = [];

    /// <summary>The alerts that the entry caused, one for each webhook.</summary>
    [Id(11)]
    public AlertDelivery[] Alerts { get; init; } = [];

    /// <summary>The warnings about the snapshots and the run that recent evaluations did not have.</summary>
    [Id(12)]
    public string[] NewWarnings { get; init; } = [];

    /// <summary>The other warnings about the snapshots and the run.</summary>
    [Id(13)]
    public string[] KnownWarnings { get; init; } = [];

    /// <summary>The events that lead the reason and the alert, such as a realised loss or a depeg.</summary>
    [Id(14)]
    public string[] Headlines { get; init; } = [];
}
