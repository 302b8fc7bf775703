namespace ScenarioGrid.Grains.Contracts;

/// <summary>The simulation of ranges of blocks for a cell that another silo owns. Its key is random.</summary>
[Alias("ScenarioGrid.IRangeGrain")]
[GrainInterfaceType("ScenarioGrid.IRangeGrain")]
internal interface IRangeGrain : IGrainWithGuidKey
{
    /// <summary>Simulates a range. The owner never waits for the response, so the timeout can be long.</summary>
    [Alias("Simulate")]
    [ResponseTimeout("02:00:00")]
    Task<RangeResponse> Simulate(RangeRequest request, CancellationToken cancellation);

    /// <summary>Returns a later page of the last range's values. The grain drops them after the last page.</summary>
    /// <param name="offset">The number of values that the caller has received.</param>
    [Alias("ReadPage")]
    Task<double[]> ReadPage(int offset);
}

/// <summary>The data from which any silo creates the plan of a cell.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="ContentHash">The hash of the submission.</param>
/// <param name="Case">A case after the sweep as JSON, or null for a cell of the sweep.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.PlanReference")]
[Immutable]
internal sealed record PlanReference(
    [property: Id(0)] string Campaign, [property: Id(1)] string ContentHash, [property: Id(2)] string? Case = null);

/// <summary>
/// A range of blocks for a silo to simulate. <c>Settings</c>, <c>CasePaths</c>, <c>First</c> and <c>End</c> are those
/// of <see cref="Engine.Simulation.BlockRange"/>. Any silo other than <c>Silo</c> rejects the request. A request
/// that is not <c>IsUrgent</c> runs only on spare threads. Unless it <c>MayReplay</c>, no recordings are used.
/// </summary>
[GenerateSerializer]
[Alias("ScenarioGrid.RangeRequest")]
[Immutable]
internal sealed record RangeRequest(
    [property: Id(0)] PlanReference Plan, [property: Id(1)] string Silo, [property: Id(2)] double[] Settings,
    [property: Id(3)] int CasePaths, [property: Id(4)] int First, [property: Id(5)] int End,
    [property: Id(6)] bool IsUrgent, [property: Id(7)] bool MayReplay);

/// <summary>The outcome of a <see cref="RangeRequest"/>.</summary>
/// <param name="IsAccepted">False if the silo has no capacity for the range.</param>
/// <param name="FirstPage">
/// The first of the values, which are ordered by measure and then by path. Null after a rejection or a fault.
/// </param>
[GenerateSerializer]
[Alias("ScenarioGrid.RangeResponse")]
[Immutable]
internal sealed record RangeResponse([property: Id(0)] bool IsAccepted, [property: Id(1)] double[]? FirstPage);
