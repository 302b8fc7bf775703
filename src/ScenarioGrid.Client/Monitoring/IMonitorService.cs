using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>
/// The API of monitors. A monitor evaluates the current configuration of a campaign whenever a registered instance that
/// the campaign refers to has a new snapshot, and sends an alert when the answer changes.
/// </summary>
/// <remarks>
/// Unless the caller is an operator, another owner's monitor is reported as not existing. An operator addresses it as
/// <c>name@owner</c>. Every call is safe to repeat after a lost response, although a repeated removal may be rejected.
/// Every call can fail with STORE_DOWN.
/// </remarks>
public interface IMonitorService
{
    /// <summary>Adds a monitor and returns once it is stored. Its first evaluation starts at once.</summary>
    /// <remarks>
    /// The tables that the text refers to must have been uploaded with <see cref="ICampaignService.WriteTableAsync"/>.
    /// The monitor keeps its own copy of them. Adding an identical definition again changes nothing. Another
    /// definition with the same name updates the monitor, which keeps its history.
    /// </remarks>
    /// <exception cref="GridException">
    /// INVALID: the campaign is not valid, has no limits, varies settings without naming the current configuration or
    /// follows no registered instance, or a webhook or an interval is not allowed. TABLE_MISSING. CONFLICT: another
    /// call changed the monitor. BUSY: the owner has reached a quota. FORBIDDEN: the caller is a viewer.
    /// </exception>
    [Alias("AddMonitor")]
    [ResponseTimeout(BindingTimeout.Text)]
    Task<MonitorStatus> AddAsync(MonitorDefinition definition, Caller caller, CancellationToken stop = default);

    /// <summary>Lists the monitors that the caller may see, ordered by owner and name.</summary>
    [Alias("ListMonitors")]
    Task<MonitorStatus[]> ListAsync(Caller caller);

    /// <summary>Returns the state of a monitor and its latest results.</summary>
    /// <exception cref="GridException">UNKNOWN_MONITOR.</exception>
    [Alias("MonitorStatus")]
    Task<MonitorStatus> GetStatusAsync(string monitor, Caller caller);

    /// <summary>Returns a page of the history of a monitor, newest entry first.</summary>
    /// <param name="monitor">The name of the monitor.</param>
    /// <param name="before">The number below which the entries start, or null to start with the newest.</param>
    /// <param name="count">The most entries to return, from 1 to 500. A page of large entries has fewer.</param>
    /// <param name="caller">The user who reads.</param>
    /// <exception cref="GridException">UNKNOWN_MONITOR, INVALID.</exception>
    [Alias("MonitorHistory")]
    Task<MonitorHistoryPage> GetHistoryAsync(string monitor, long? before, int count, Caller caller);

    /// <summary>
    /// Pauses a monitor and cancels its runs. Alerts that are waiting are still delivered. Does nothing if the monitor
    /// is paused.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_MONITOR, FORBIDDEN.</exception>
    [Alias("PauseMonitor")]
    Task<MonitorStatus> PauseAsync(string monitor, Caller caller);

    /// <summary>
    /// Resumes a paused monitor, which is pending until it has a new result. Does nothing if the monitor is running.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_MONITOR, FORBIDDEN.</exception>
    [Alias("ResumeMonitor")]
    Task<MonitorStatus> ResumeAsync(string monitor, Caller caller);

    /// <summary>
    /// Confirms the jumps, depegs and new warnings in the snapshots of one evaluation. Repeating the call changes
    /// nothing, and cannot confirm later data.
    /// </summary>
    /// <param name="monitor">The name of the monitor.</param>
    /// <param name="evaluation">The <see cref="MonitorEntry.Number"/> of the latest evaluation.</param>
    /// <param name="caller">The user who confirms the data.</param>
    /// <exception cref="GridException">
    /// UNKNOWN_MONITOR or FORBIDDEN. CONFLICT if the monitor is paused, a later evaluation exists, or there is nothing
    /// to confirm.
    /// </exception>
    [Alias("ConfirmMonitor")]
    Task<MonitorStatus> ConfirmAsync(string monitor, long evaluation, Caller caller);

    /// <summary>
    /// Deletes a monitor with its history and its undelivered alerts, and cancels its runs. Completed runs remain.
    /// </summary>
    /// <exception cref="GridException">UNKNOWN_MONITOR, FORBIDDEN.</exception>
    [Alias("RemoveMonitor")]
    Task RemoveAsync(string monitor, Caller caller);
}
