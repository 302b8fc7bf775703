namespace ScenarioGrid.Client.Contracts;

/// <summary>The response to a submission.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="IsNew">False if the same campaign had already been accepted.</param>
/// <param name="Cells">Number of cells in the campaign.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.SubmitResponse")]
[Immutable]
public sealed record SubmitResponse(
    [property: Id(0)] string Campaign, [property: Id(1)] bool IsNew, [property: Id(2)] long Cells);
