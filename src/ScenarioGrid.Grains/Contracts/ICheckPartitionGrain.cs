using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>One partition of a model check's state space (<see cref="StatePartition"/>).</summary>
/// <remarks>
/// The grain's key consists of the id of the exploration and the number of the partition. That id, which is the
/// <c>check</c> argument of <see cref="Start"/>, is random and changes whenever the check restarts.
/// </remarks>
[Alias("ScenarioGrid.ICheckPartitionGrain")]
[GrainInterfaceType("ScenarioGrid.ICheckPartitionGrain")]
internal interface ICheckPartitionGrain : IGrainWithStringKey
{
    /// <summary>Creates the partition and adds the initial state if this partition owns it.</summary>
    [Alias("Start")]
    [ResponseTimeout("00:01:00")]
    Task Start(CheckRequest request, string owner, string check, int partition, int partitionCount);

    /// <summary>Completes the current level of the breadth-first search and returns its statistics.</summary>
    [Alias("NextLevel")]
    [ResponseTimeout("00:01:00")]
    Task<LevelSummary> NextLevel();

    /// <summary>
    /// Generates the successors of a batch of states and sends each successor to the partition that owns it.
    /// </summary>
    /// <returns>True if the current level has more states to expand.</returns>
    [Alias("Expand")]
    [ResponseTimeout("00:01:00")]
    Task<bool> Expand();

    /// <summary>
    /// Receives states from another partition. Each state is two 64-bit words. They are sent as bytes because Orleans
    /// would encode an array of numbers element by element.
    /// </summary>
    [Alias("Receive")]
    [ResponseTimeout("00:01:00")]
    Task Receive([Immutable] byte[] states);

    /// <summary>
    /// Returns the smallest state of a level in this partition that is a predecessor of the given state, or null if
    /// there is none.
    /// </summary>
    /// <param name="level">The level of the breadth-first search in which to look.</param>
    /// <param name="low">The lower 64 bits of the given state.</param>
    /// <param name="high">The upper 64 bits of the given state.</param>
    [Alias("FindPredecessor")]
    [ResponseTimeout("00:10:00")]
    Task<FoundState?> FindPredecessor(int level, ulong low, ulong high);

    /// <summary>Releases the partition.</summary>
    [OneWay]
    [Alias("End")]
    Task End();
}
