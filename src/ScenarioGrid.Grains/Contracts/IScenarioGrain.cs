namespace ScenarioGrid.Grains.Contracts;

/// <summary>The simulation of one worker's tasks. The grain's key names the campaign, the silo and the worker.
/// </summary>
[Alias("ScenarioGrid.IScenarioGrain")]
[GrainInterfaceType("ScenarioGrid.IScenarioGrain")]
internal interface IScenarioGrain : IGrainWithStringKey
{
    /// <summary>Starts an assignment. Unfinished tasks of an earlier one are dropped.</summary>
    [Alias("Begin")]
    [ResponseTimeout("00:10:00")]
    Task Begin(PlanReference reference, Assignment assignment);

    /// <summary>Computes for one time slice and reports the cells that were finished.</summary>
    [Alias("Advance")]
    [ResponseTimeout("00:10:00")]
    Task<WorkReport> Advance(CancellationToken cancellation);

    /// <summary>Drops unfinished tasks and releases the scenario.</summary>
    [Alias("End")]
    Task End();
}
