namespace ScenarioGrid.Client.Contracts;

/// <summary>The state of a silo according to its latest report.</summary>
/// <param name="Silo">The silo's name: its address and a number that changes at every restart.</param>
/// <param name="Engine">Version of the silo's engine.</param>
/// <param name="StartedMs">Time at which the silo started, by the store's clock.</param>
/// <param name="ReportAgeMs">Time since the silo last responded, in milliseconds.</param>
/// <param name="State">"working", "draining", "fenced" or "unresponsive".</param>
/// <param name="Cells">Number of tasks that the silo has finished since it started.</param>
/// <param name="PathTicksPerSecond">Throughput over the last few seconds.</param>
/// <param name="Slots">One line for each worker: "idle", or the campaign and cell of each task that it is computing.
/// </param>
/// <param name="Host">The machine name and process id.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SiloSummary")]
[Immutable]
public sealed record SiloSummary(
    [property: Id(0)] string Silo, [property: Id(1)] string Engine, [property: Id(2)] long StartedMs,
    [property: Id(3)] long ReportAgeMs, [property: Id(4)] string State, [property: Id(5)] long Cells,
    [property: Id(6)] double PathTicksPerSecond, [property: Id(7)] string[] Slots, [property: Id(8)] string Host)
{
    /// <summary>The state of a silo that takes work.</summary>
    public const string Working = "working";

    /// <summary>The state of a silo that does not respond.</summary>
    public const string Unresponsive = "unresponsive";

    /// <summary>The line of a worker without a task.</summary>
    public const string Idle = "idle";

    /// <summary>The text between the tasks of a worker that alternates between several.</summary>
    public const string TaskSeparator = ", ";
}
