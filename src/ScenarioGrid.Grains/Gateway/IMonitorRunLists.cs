namespace ScenarioGrid.Grains.Gateway;

/// <summary>The runs that a monitor still lists, by the ids that its owner sees.</summary>
/// <param name="Needed">The runs in progress, and those of the latest evaluation and sweep.</param>
/// <param name="Routine">The runs that the monitor removes by itself once they are old enough.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorRunList")]
[Immutable]
public sealed record MonitorRunList([property: Id(0)] string[] Needed, [property: Id(1)] string[] Routine);

/// <summary>The source of the lists of runs that monitors keep.</summary>
public interface IMonitorRunLists
{
    /// <summary>Returns the list of each monitor of an owner.</summary>
    Task<MonitorRunList[]> ReadAsync(string owner);
}
