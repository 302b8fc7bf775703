namespace ScenarioGrid.Silo.Retention;

/// <summary>
/// The grain that deletes old campaigns so that Redis does not fill up. There is one instance, with key 0, which a
/// reminder wakes once an hour.
/// </summary>
/// <remarks>A late or lost reminder is harmless. Results are then kept for longer.</remarks>
[Alias("ScenarioGrid.IRetentionGrain")]
[GrainInterfaceType("ScenarioGrid.IRetentionGrain")]
internal interface IRetentionGrain : IGrainWithIntegerKey, IRemindable
{
    /// <summary>Sets the retention period and starts the hourly sweep. Zero keeps results indefinitely.</summary>
    [Alias("SetPeriod")]
    Task SetPeriod(TimeSpan period);

    /// <summary>Deletes the campaigns that ended longer ago than the retention period.</summary>
    /// <returns>The total number of campaigns that have been deleted in this cluster.</returns>
    [Alias("Sweep")]
    Task<long> Sweep();
}
