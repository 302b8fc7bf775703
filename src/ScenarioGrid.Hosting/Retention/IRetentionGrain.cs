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
    /// <summary>Reports the periods of one silo, where zero means for ever. See <see cref="AgreedPeriod"/>.</summary>
    /// <param name="campaigns">The period for the campaigns that people have submitted.</param>
    /// <param name="monitorRuns">The period for the runs of monitors.</param>
    /// <param name="history">The period for old snapshots and the history of monitors.</param>
    /// <returns>The cluster's period for <paramref name="history"/>, which the silos apply themselves.</returns>
    [Alias("SetPeriod")]
    Task<TimeSpan> Report(TimeSpan campaigns, TimeSpan monitorRuns, TimeSpan history);

    /// <summary>
    /// Deletes expired table uploads, and the campaigns that ended longer ago than the retention period. This clean-up
    /// is unrelated to a campaign's parameter sweep.
    /// </summary>
    /// <returns>The total number of campaigns that have been deleted in this cluster.</returns>
    [Alias("Sweep")]
    Task<long> Sweep();
}
