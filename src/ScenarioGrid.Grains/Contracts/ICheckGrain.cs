using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>The coordinator of one attempt of a model check. Key: <see cref="CheckRecord.Attempt"/>.</summary>
/// <remarks>The grain writes the result to the store. It stops when the store shows that the check was cancelled. If
/// its silo is lost, the next poll starts the check again on another silo.</remarks>
[Alias("ScenarioGrid.ICheckGrain")]
public interface ICheckGrain : IGrainWithStringKey
{
    /// <summary>Starts the check unless it is running, and returns its progress.</summary>
    /// <param name="check">The id of the admitted check.</param>
    [Alias("Poll")]
    Task<CheckStatus> Poll(string check);
}

/// <summary>One share of the states of a check (<see cref="StatePart"/>). Key: check / part.</summary>
[Alias("ScenarioGrid.ICheckPartGrain")]
public interface ICheckPartGrain : IGrainWithStringKey
{
    /// <summary>Takes the first state, if it falls to this part.</summary>
    [Alias("StartOwned")]
    [ResponseTimeout("00:01:00")]
    Task Start(CheckQuestion question, string owner, string check, int part, int parts);

    /// <summary>Ends a level.</summary>
    [Alias("NextLevel")]
    [ResponseTimeout("00:01:00")]
    Task<LevelEnd> NextLevel();

    /// <summary>Finds the successors of some states, and hands over those that are others'.</summary>
    /// <returns>True while there are more of this level.</returns>
    [Alias("Expand")]
    [ResponseTimeout("00:01:00")]
    Task<bool> Expand();

    /// <summary>Takes states from another part, two words each, as bytes: numbers are packed one by one.</summary>
    [Alias("Take")]
    [ResponseTimeout("00:01:00")]
    Task Take([Immutable] byte[] states);

    /// <summary>The least state here of a level from which an action leads to this one, or null.</summary>
    [Alias("Before")]
    [ResponseTimeout("00:10:00")]
    Task<Found?> Before(int level, ulong low, ulong high);

    /// <summary>Frees the part.</summary>
    [OneWay]
    [Alias("End")]
    Task End();
}
