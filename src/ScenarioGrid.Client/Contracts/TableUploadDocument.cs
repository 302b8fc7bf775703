namespace ScenarioGrid.Client.Contracts;

/// <summary>The response to the upload of one <see cref="TableChunk"/>.</summary>
/// <param name="Stored">The number of bytes of the table that are stored, which is the next chunk's offset.</param>
public sealed record TableUploadDocument(int Stored) : ApiDocument;
