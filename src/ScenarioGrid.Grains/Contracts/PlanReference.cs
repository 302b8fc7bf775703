namespace ScenarioGrid.Grains.Contracts;

/// <summary>The data from which any silo creates the plan of a cell.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="ContentHash">The hash of the submission.</param>
/// <param name="Case">A case as JSON, or null for a cell of the sweep.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.PlanReference")]
[Immutable]
internal sealed record PlanReference(
    [property: Id(0)] string Campaign, [property: Id(1)] string ContentHash, [property: Id(2)] string? Case = null)
{
    /// <summary>The owner of the campaign, whose stored values it may use.</summary>
    [Id(3)]
    public string? Owner { get; init; }

    /// <summary>A name that differs between campaigns that have had the same id and content.</summary>
    [Id(4)]
    public string? Incarnation { get; init; }
}
