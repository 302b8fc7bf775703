using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Execution;

/// <summary>
/// The services of a silo that <see cref="SplitRun"/> and <see cref="PartitionedRunner"/> use.
/// </summary>
internal sealed record SplitServices(
    ComputePool Compute, SpareWorkers Spare, PartitionPlacement Placement, IGrainFactory Grains, IJobStore Store,
    AdmissionLimits Limits, TimeProvider Time, ILogger<SplitRun> Log)
{
    /// <summary>Marks a silo as faulty. It fences itself, and its results are computed again.</summary>
    public Task MarkFaultyAsync(string silo) => Store.ApplyAsync(
        new StoreChange(StoreKeys.NoRecord, 0, null, new StoreEffect.Include(StoreKeys.FaultySilos, silo)));
}
