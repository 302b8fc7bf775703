namespace ScenarioGrid.Grains.Contracts;

/// <summary>The response to a <see cref="TakeRequest"/>.</summary>
/// <param name="Assignments">The new assignments, one for each worker.</param>
/// <param name="Withdrawn">The ids of the held assignments that are no longer needed.</param>
/// <param name="Ready">The number of further assignments that the silo could get, at most one per worker.</param>
/// <param name="HasEnded">True if the campaign is no longer running.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.TakeResponse")]
[Immutable]
internal sealed record TakeResponse(
    [property: Id(0)] Assignment[] Assignments, [property: Id(1)] long[] Withdrawn, [property: Id(2)] int Ready,
    [property: Id(3)] bool HasEnded = false)
{
    /// <summary>The response that grants and withdraws nothing.</summary>
    public static TakeResponse Empty { get; } = new([], [], Ready: 0);

    /// <summary>The ids of the silo's assignments that are still guesses, and so give way to other campaigns.</summary>
    [Id(4)]
    public long[] Guesses { get; init; } = [];
}
