namespace ScenarioGrid.Client.Contracts;

/// <summary>A summary of the cluster's state.</summary>
/// <param name="Silos">The silos, ordered by name.</param>
/// <param name="Running">Number of active campaigns: those that are running or being audited.</param>
/// <param name="TasksReady">Number of tasks that wait for a worker, in all active campaigns.</param>
/// <param name="TasksRunning">Number of tasks that workers are computing.</param>
/// <param name="Time">The current time by the job store's clock.</param>
public sealed record ClusterDocument(
    IReadOnlyList<SiloDocument> Silos, int Running, long TasksReady, int TasksRunning, DateTimeOffset Time)
    : ApiDocument
{
    /// <summary>The silos that were lost recently, newest first.</summary>
    public IReadOnlyList<LostSilo>? Lost { get; init; }

    /// <summary>The silos that have recently left in good order, newest first.</summary>
    public IReadOnlyList<LostSilo>? Left { get; init; }

    /// <summary>Creates the document for a status.</summary>
    public static ClusterDocument From(ClusterStatus status) => new(
        [.. status.Silos.Select(SiloDocument.From)], status.Running, status.TasksReady, status.TasksRunning,
        DateTimeOffset.FromUnixTimeMilliseconds(status.StoreMs))
    {
        Lost = status.Lost,
        Left = status.Left,
    };

    /// <summary>Converts the document back to a status.</summary>
    public ClusterStatus ToStatus() =>
        new([.. Silos.Select(s => s.ToStatus())], Running, TasksReady, TasksRunning, Time.ToUnixTimeMilliseconds())
        {
            Lost = [.. Lost ?? []],
            Left = [.. Left ?? []],
        };
}
