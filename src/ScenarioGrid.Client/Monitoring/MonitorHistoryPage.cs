namespace ScenarioGrid.Client.Monitoring;

/// <summary>A page of the history of a monitor.</summary>
/// <param name="Entries">The entries, newest first.</param>
/// <param name="Next">The value of <c>before</c> that returns the next older page, or null if there is none.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorHistoryPage")]
[Immutable]
public sealed record MonitorHistoryPage(
    [property: Id(0)] MonitorEntry[] Entries,
    [property: Id(1)] long? Next);
