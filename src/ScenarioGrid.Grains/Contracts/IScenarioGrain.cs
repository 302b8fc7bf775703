using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>
/// The coordinator that runs the cells of a lease one after another, using instances that it checks out from their
/// grains. Key: campaign / worker slot / attempt.
/// </summary>
[Alias("ScenarioGrid.IScenarioGrain")]
public interface IScenarioGrain : IGrainWithStringKey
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

/// <summary>One partition of a scenario that runs on several silos. It steps the instances that it owns.</summary>
/// <remarks>
/// Key: campaign / worker slot / attempt / lease token and placement number / partition. The state exists only in the
/// memory of one silo, so a reactivated grain throws LOST_PART. Only SCENARIO_FAULT indicates an error in the cell. All
/// other errors are infrastructure failures.
/// </remarks>
[Alias("ScenarioGrid.IPartGrain")]
public interface IPartitionGrain : IGrainWithStringKey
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
    /// Returns the measures of this partition's instances. Each block contains the index of a measure and one value per
    /// path.
    /// </summary>
    /// <exception cref="GridException">LOST_PART: this activation was not started.</exception>
    [Alias("Measures")]
    Task<LaneBlock[]> GetMeasures();

    /// <summary>Releases the partition.</summary>
    [OneWay]
    [Alias("End")]
    Task End();
}
