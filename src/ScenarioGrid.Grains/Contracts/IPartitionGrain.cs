using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>One partition of a scenario that runs on several silos. It steps the instances that it owns.</summary>
/// <remarks>
/// The grain's key consists of the scenario grain's key, the assignment's id, the number of times that its
/// partitions were assigned to silos before, and the numbers of the partition and the replica. The state exists
/// only in the memory of one silo, so a reactivated grain throws <see cref="GridErrorCode.PartitionLost"/>. Only
/// <see cref="GridErrorCode.ScenarioFault"/> indicates an error in the cell. All other errors are infrastructure
/// failures.
/// </remarks>
[Alias("ScenarioGrid.IPartitionGrain")]
[GrainInterfaceType("ScenarioGrid.IPartitionGrain")]
internal interface IPartitionGrain : IGrainWithStringKey
{
    /// <summary>
    /// Initialises the partition for one block of paths, using the settings of a cell in one stress case.
    /// </summary>
    /// <param name="campaign">The campaign's id.</param>
    /// <param name="contentHash">Hash of the campaign's submission.</param>
    /// <param name="settings">The values of the decision variables, followed by those of the uncertainties.</param>
    /// <param name="paths">Number of paths of the stress case, in all its blocks together.</param>
    /// <param name="block">The index of the block.</param>
    /// <param name="namedCase">The index of the named case.</param>
    /// <param name="partition">The index of this partition.</param>
    /// <param name="partitionCount">Number of partitions of the scenario.</param>
    /// <returns>The silo that hosts the partition.</returns>
    [Alias("Start")]
    Task<SiloAddress> Start(
        string campaign, string contentHash, double[] settings, int paths, int block, int namedCase, int partition,
        int partitionCount);

    /// <summary>
    /// Receives lanes from other partitions, steps this partition's instances of one phase, and returns the lanes that
    /// other partitions read.
    /// </summary>
    /// <exception cref="GridException">LOST_PART: this activation was not started.</exception>
    [Alias("Step")]
    Task<LaneBlock[]> Step(int tick, int phase, LaneBlock[] received);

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
