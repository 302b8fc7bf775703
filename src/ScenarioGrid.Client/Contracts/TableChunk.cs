namespace ScenarioGrid.Client.Contracts;

/// <summary>
/// A consecutive part of a data table, such as a price history. Tables are sent in chunks, so that no request is larger
/// than a campaign file.
/// </summary>
/// <param name="Hash">The SHA-256 of the whole table in lower-case hexadecimal.</param>
/// <param name="Length">The size of the whole table in bytes.</param>
/// <param name="Offset">The position of the chunk in the table, a multiple of <see cref="MaxBytes"/>.</param>
/// <param name="Bytes">The content: <see cref="MaxBytes"/> bytes, or fewer in the last chunk.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.TableChunk")]
[Immutable]
public sealed record TableChunk(
    [property: Id(0)] string Hash, [property: Id(1)] int Length, [property: Id(2)] int Offset,
    [property: Id(3)] byte[] Bytes)
{
    /// <summary>The size of every chunk but the last, in bytes.</summary>
    public const int MaxBytes = 256 * 1024;
}
