namespace ScenarioGrid.Client.Contracts;

/// <summary>A downloaded part of a data table. See <see cref="TableChunk"/>.</summary>
/// <param name="Length">The size of the whole table in bytes.</param>
/// <param name="Bytes">The chunk's content, in Base64.</param>
public sealed record TableChunkDocument(int Length, byte[] Bytes) : ApiDocument;
