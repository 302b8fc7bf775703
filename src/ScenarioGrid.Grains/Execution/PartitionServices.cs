using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The services of a silo that <see cref="PartitionedRunner"/> uses.</summary>
internal sealed record PartitionServices(
    PartitionPlacement Placement, IGrainFactory Grains, IJobStore Store, AdmissionLimits Limits, TimeProvider Time,
    ILogger<PartitionedRunner> Log)
{
    /// <summary>Marks a silo as faulty. It fences itself, and its results are computed again.</summary>
    public Task MarkFaultyAsync(string silo) => Store.ApplyAsync(
        new StoreChange(StoreKeys.NoRecord, 0, null, new StoreEffect.Include(StoreKeys.FaultySilos, silo)));
}
