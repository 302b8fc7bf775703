using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>
/// The host of one component instance. The scenario grain checks the instance out for each time slice. Between slices,
/// the instance can be inspected and saved.
/// </summary>
/// <remarks>
/// The grain's key consists of the campaign, the worker, the attempt and the name of the instance. The component's
/// family determines the grain type.
/// </remarks>
[Alias("ScenarioGrid.IInstanceGrain")]
[GrainInterfaceType("ScenarioGrid.IInstanceGrain")]
internal interface IInstanceGrain : IGrainWithStringKey
{
    /// <summary>Checks the instance out, which gives the caller exclusive use of it until it is checked in.</summary>
    /// <param name="fencingToken">
    /// The number of this checkout, which must be higher than all previous ones. It is unrelated to the fencing token
    /// of the lease.
    /// </param>
    /// <param name="campaign">The campaign's id.</param>
    /// <param name="contentHash">Hash of the campaign's submission.</param>
    /// <param name="instance">The index of the instance in the campaign's list of instances.</param>
    /// <exception cref="GridException">
    /// FENCED: the instance was already checked out with an equal or higher token.
    /// </exception>
    [Alias("CheckOut")]
    ValueTask<InstanceHandle> CheckOut(long fencingToken, string campaign, string contentHash, int instance);

    /// <summary>Checks the instance in and records its position in the run. A stale fencing token is ignored.</summary>
    [OneWay]
    [Alias("CheckIn")]
    ValueTask CheckIn(long fencingToken, long cell, int block, int tick);

    [Alias("Inspect")]
    ValueTask<InstanceView> Inspect();

    /// <summary>Saves the state of the instance. Call this between time slices.</summary>
    /// <exception cref="GridException">BUSY: the instance is checked out.</exception>
    [Alias("Checkpoint")]
    ValueTask<byte[]> Checkpoint();

    /// <summary>Releases the instance.</summary>
    [Alias("End")]
    ValueTask End();
}
