namespace ScenarioGrid.Client.Contracts;

/// <summary>A summary of the cluster's state.</summary>
/// <param name="Silos">The silos, ordered by name.</param>
/// <param name="Running">Number of active campaigns: those that are running or being audited.</param>
/// <param name="TasksReady">Number of tasks that wait for a worker, in all active campaigns.</param>
/// <param name="TasksRunning">Number of tasks that workers are computing.</param>
/// <param name="StoreMs">The store's clock, in milliseconds since 1970.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.ClusterStatus")]
[Immutable]
public sealed record ClusterStatus(
    [property: Id(0)] SiloSummary[] Silos, [property: Id(1)] int Running, [property: Id(2)] long TasksReady,
    [property: Id(4)] int TasksRunning, [property: Id(3)] long StoreMs)
{
    /// <summary>The silos that were lost recently, newest first.</summary>
    [Id(5)]
    public LostSilo[] Lost
    {
        get => field ?? [];
        init;
    }

    /// <summary>The silos that have recently left in good order, as after SIGTERM, newest first.</summary>
    [Id(6)]
    public LostSilo[] Left
    {
        get => field ?? [];
        init;
    }

    /// <summary>
    /// Load imbalance: the throughput of the busiest working silo divided by the mean of all working silos.
    /// </summary>
    /// <remarks>The value is 1 if the load is even or the cluster is idle.</remarks>
    public double Imbalance
    {
        get
        {
            var speeds = Silos.Where(s => s.State == "working").Select(s => s.PathTicksPerSecond).ToArray();
            return speeds.Length == 0 || speeds.Max() <= 0 ? 1 : speeds.Max() / speeds.Average();
        }
    }
}
