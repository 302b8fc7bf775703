namespace ScenarioGrid.Client.Contracts;

/// <summary>The response to a submission.</summary>
/// <param name="Campaign">The campaign's id.</param>
/// <param name="IsNew">False if the same campaign had already been accepted.</param>
/// <param name="Cells">Number of cells in the campaign.</param>
public sealed record SubmitDocument(string Campaign, bool IsNew, long Cells) : ApiDocument;
