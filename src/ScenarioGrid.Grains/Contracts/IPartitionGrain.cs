using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>One partition of a scenario that runs on several silos. It steps the instances that it owns.</summary>
/// <remarks>
/// The grain's key consists of the campaign, the worker, the attempt, the lease's fencing token, the number of earlier
/// placements and the number of the partition. The state exists only in the memory of one silo, so a reactivated grain
/// throws <see cref="GridErrorCode.PartitionLost"/>. Only <see cref="GridErrorCode.ScenarioFault"/> indicates an error
/// in the cell. All other errors are infrastructure failures.
/// </remarks>
[Alias("ScenarioGrid.IPartitionGrain")]
[GrainInterfaceType("ScenarioGrid.IPartitionGrain")]
internal interface IPartitionGrain : IGrainWithStringKey
{
    /// <summary>
    /// Initialises the partition for one block of paths, using the settings of a cell in one stress case.
    /// </summary>
    [Alias("Start")]
    Task Start(
        string campaign, string contentHash, double[] settings, int paths, int block, int partition,
        int partitionCount);

    /// <summary>
    /// Receives lanes from other partitions, steps this partition's instances of one stage, and returns the lanes that
    /// other partitions read.
    /// </summary>
    /// <exception cref="GridException">LOST_PART: this activation was not started.</exception>
    [Alias("Step")]
    Task<LaneBlock[]> Step(int tick, int stage, LaneBlock[] received);

    /// <summary>
    /// Returns the measures of this partition's instances. Each element contains the index of a measure and one value
    /// per path.
    /// </summary>
    /// <exception cref="GridException">LOST_PART: this activation was not started.</exception>
    [Alias("GetMeasures")]
    Task<LaneBlock[]> GetMeasures();

    /// <summary>Releases the partition.</summary>
    [OneWay]
    [Alias("End")]
    Task End();
}
