using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>
/// The coordinator of one attempt of a model check. The grain's key is <see cref="CheckRecord.Attempt"/>.
/// </summary>
/// <remarks>The grain writes the result to the store. It stops when the store shows that the check was cancelled. If
/// its silo is lost, the next poll starts the check again on another silo.</remarks>
[Alias("ScenarioGrid.ICheckGrain")]
[GrainInterfaceType("ScenarioGrid.ICheckGrain")]
internal interface ICheckGrain : IGrainWithStringKey
{
    /// <summary>Starts the check unless it is running, and returns its progress.</summary>
    /// <param name="check">The id of the admitted check.</param>
    [Alias("Poll")]
    Task<CheckStatus> Poll(string check);
}
