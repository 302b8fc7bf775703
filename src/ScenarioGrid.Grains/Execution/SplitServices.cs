using Microsoft.Extensions.Logging;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The services of a silo that a <see cref="SplitRun"/> uses.</summary>
internal sealed record SplitServices(
    ComputePool Compute, SpareWorkers Spare, PartitionPlacement Placement, IGrainFactory Grains, IJobStore Store,
    AdmissionLimits Limits, TimeProvider Time, ILogger<SplitRun> Log);
