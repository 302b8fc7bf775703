using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Cli.Sweeps;

/// <summary>One attempt to obtain the results of a run, on this machine or from a cluster.</summary>
internal interface ISweep
{
    /// <summary>The number of cells on which silos disagree. It is known once <see cref="RunAsync"/> has ended.
    /// </summary>
    long DisputedCells { get; }

    /// <summary>The paths that this process need not simulate again after the sweep.</summary>
    SimulationStore Store => UserCache.OpenSimulations().OrMemory();

    /// <summary>Adds the missing results to the run, together with any evidence that a silo has gathered.</summary>
    /// <returns>True if the run can be completed now.</returns>
    Task<bool> RunAsync(CancellationToken stop);

    /// <summary>Records the regular end of the attempt in the run's manifest.</summary>
    void RecordEnd();

    /// <summary>Records in the run's manifest that the attempt was interrupted or has failed.</summary>
    void RecordInterruption();
}
