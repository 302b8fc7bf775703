namespace ScenarioGrid.Grains.Contracts;

/// <summary>
/// The coordinator that runs the cells of a lease one after another. The grain's key consists of the campaign's id and
/// submission time, the worker and the lease's attempt number (<see cref="Lease.Attempt"/>).
/// </summary>
[Alias("ScenarioGrid.IScenarioGrain")]
[GrainInterfaceType("ScenarioGrid.IScenarioGrain")]
internal interface IScenarioGrain : IGrainWithStringKey
{
    /// <summary>Assigns the cells of a lease to this grain. Unfinished cells of an earlier lease are dropped.</summary>
    [Alias("Begin")]
    [ResponseTimeout("00:10:00")]
    Task Begin(Lease lease);

    /// <summary>Computes for one time slice and reports the cells that were finished.</summary>
    [Alias("Advance")]
    [ResponseTimeout("00:10:00")]
    Task<WorkReport> Advance(CancellationToken cancellation);

    /// <summary>Releases the scenario and its instances after the campaign has ended.</summary>
    [Alias("End")]
    Task End();
}
