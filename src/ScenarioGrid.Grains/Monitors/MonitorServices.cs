using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Alerts;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>Everything outside its own state that a monitor uses.</summary>
internal sealed record MonitorServices(
    IMonitorInputs Inputs, IMonitorRuns Runs, IMonitorArchive Archive, IAlertSender Sender, MonitoringOptions Options,
    TimeProvider Time, ILogger<MonitorServices> Log);

/// <summary>The registered instances, as a monitor reads them.</summary>
internal interface IMonitorInputs
{
    /// <summary>Reads the newest snapshot and the state of the refreshes of each instance.</summary>
    Task<Observation> ObserveAsync(MonitorRecord monitor);

    /// <summary>Returns the stored versions of an instance from a number on, oldest first.</summary>
    Task<StoredInput[]> ListVersionsAsync(MonitorRecord monitor, string instance, long firstVersion);

    /// <summary>Returns earlier inputs with the venues that their routers name. One that they lack is as of a time.
    /// </summary>
    Task<MonitorInput[]> AddVenuesAsync(MonitorRecord monitor, MonitorInput[] inputs, DateTimeOffset time);

    /// <summary>Returns sentences that describe the differences between two snapshots of one instance.</summary>
    Task<string[]> CompareAsync(MonitorRecord monitor, MonitorInput from, MonitorInput to);

    /// <summary>Reads the key figures and the warnings of a snapshot.</summary>
    Task<InputReading> ReadAsync(MonitorRecord monitor, MonitorInput input);

    /// <summary>Requests notifications of new snapshots, and prevents the removal of the instances.</summary>
    Task SubscribeAsync(MonitorRecord monitor);

    Task UnsubscribeAsync(MonitorRecord monitor);
}

/// <summary>The execution of the runs of a monitor. A method throws if a later attempt may succeed.</summary>
internal interface IMonitorRuns
{
    /// <summary>Submits a run unless the grid already has it, and returns its state.</summary>
    /// <remarks>A run of the exact figures alone ends at once.</remarks>
    Task<RunProgress> AdvanceAsync(MonitorRecord monitor, PlannedRun run);

    /// <summary>Returns true if silos have come to disagree on the results of a completed run.</summary>
    Task<bool> IsDisputedAsync(MonitorRecord monitor, string run);

    /// <summary>Cancels and removes a run. Does nothing if the grid does not have it.</summary>
    Task DiscardAsync(MonitorRecord monitor, string run);
}

/// <summary>The storage of a monitor outside its own grain. Every method is safe to repeat.</summary>
internal interface IMonitorArchive
{
    /// <summary>Returns the entries of a history page, oldest first, or none if the page does not exist.</summary>
    Task<MonitorEntry[]> ReadPageAsync(MonitorRecord monitor, long page);

    /// <summary>Stores a history page unless it exists.</summary>
    Task CreatePageAsync(MonitorRecord monitor, long page, MonitorEntry[] entries);

    /// <summary>Replaces the entry with the same number, if its page exists.</summary>
    Task ReplaceEntryAsync(MonitorRecord monitor, MonitorEntry entry);

    Task DeletePageAsync(MonitorRecord monitor, long page);

    /// <summary>Lists the monitor in the directory, and counts it against the quotas of its owner.</summary>
    /// <exception cref="Client.Contracts.GridException">BUSY.</exception>
    Task RegisterAsync(MonitorRecord monitor);

    /// <summary>Deletes the tables of the monitor and its entry in the directory.</summary>
    Task UnregisterAsync(MonitorRecord monitor);
}
