namespace ScenarioGrid.Client.Contracts;

/// <summary>The answer to an uploaded chunk.</summary>
/// <param name="Stored">The number of bytes of the table that are stored, which is the next chunk's offset.</param>
public sealed record TableUploadDocument(int Stored) : ApiDocument;

/// <summary>A downloaded chunk.</summary>
/// <param name="Length">The size of the whole table in bytes.</param>
/// <param name="Bytes">The chunk's content, in Base64.</param>
public sealed record TableChunkDocument(int Length, byte[] Bytes) : ApiDocument;
