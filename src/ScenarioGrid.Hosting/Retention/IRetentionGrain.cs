namespace ScenarioGrid.Hosting.Retention;

/// <summary>
/// The grain that deletes old campaigns so that Redis does not fill up. There is one instance, with key 0, which a
/// reminder wakes at least once an hour.
/// </summary>
/// <remarks>A late or lost reminder is harmless. Results are then kept for longer.</remarks>
[Alias("ScenarioGrid.IRetentionGrain")]
[GrainInterfaceType("ScenarioGrid.IRetentionGrain")]
internal interface IRetentionGrain : IGrainWithIntegerKey, IRemindable
{
    /// <summary>
    /// Sets the retention period and schedules <see cref="Sweep"/> to run regularly. Zero stops the schedule and keeps
    /// results indefinitely.
    /// </summary>
    [Alias("SetPeriod")]
    Task SetPeriod(TimeSpan period);

    /// <summary>
    /// Deletes expired table uploads, and the campaigns that ended longer ago than the retention period. This clean-up
    /// is unrelated to a campaign's parameter sweep.
    /// </summary>
    /// <returns>The total number of campaigns that have been deleted in this cluster.</returns>
    [Alias("Sweep")]
    Task<long> Sweep();
}
