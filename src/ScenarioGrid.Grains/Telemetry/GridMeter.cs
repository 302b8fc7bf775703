using System.Diagnostics.Metrics;

namespace ScenarioGrid.Grains.Telemetry;

/// <summary>The counters and histograms that a silo publishes.</summary>
public static class GridMeter
{
    /// <summary>Name of the meter.</summary>
    public const string Name = "ScenarioGrid";

    private static readonly Meter Meter = new(Name);

    public static readonly Counter<long> Tasks =
        Meter.CreateCounter<long>("scenariogrid.tasks", null, "Tasks finished by this silo and stored.");

    public static readonly Counter<long> PathTicks =
        Meter.CreateCounter<long>("scenariogrid.path_ticks", null, "Path-ticks computed by this silo.");

    public static readonly Counter<long> Assignments =
        Meter.CreateCounter<long>("scenariogrid.assignments", null, "Assignments taken by this silo.");

    public static readonly Counter<long> Hedges =
        Meter.CreateCounter<long>("scenariogrid.hedges", null, "Tasks given to a second worker.");

    public static readonly Counter<long> Reexecutions =
        Meter.CreateCounter<long>("scenariogrid.reexecutions", null, "Computed tasks that already had a result.");

    public static readonly Counter<long> Quarantined =
        Meter.CreateCounter<long>("scenariogrid.quarantined", null, "Cells that ended with an error.");

    public static readonly Counter<long> StaleCommits =
        Meter.CreateCounter<long>("scenariogrid.stale_commits", null, "Results rejected from an excluded silo.");

    public static readonly Counter<long> Conflicts =
        Meter.CreateCounter<long>("scenariogrid.conflicts", null, "Results that differ from stored ones: must stay 0.");

    public static readonly Counter<long> StoreFailures =
        Meter.CreateCounter<long>("scenariogrid.store_failures", null, "Store operations that failed.");

    public static readonly Histogram<double> StoreMilliseconds =
        Meter.CreateHistogram<double>("scenariogrid.store", "ms", "Duration of a store operation.");

    public static readonly Histogram<double> TaskSeconds =
        Meter.CreateHistogram<double>("scenariogrid.task", "s", "Time to compute a task.");
}
