using System.Buffers;
using System.Security.Cryptography;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>Immutable input data that is stored beside a campaign and identified by the SHA-256 of its bytes.</summary>
/// <remarks>
/// A campaign refers to a table as <c>table:HASH</c>, so the campaign's text determines all of its input. Run folders
/// and clusters treat the bytes as opaque. The key that refers to a table decides how it is decoded.
/// </remarks>
public sealed class Table
{
    /// <summary>The maximum size of one table in bytes.</summary>
    public const int MaxBytes = 32 * 1024 * 1024;

    /// <summary>The maximum ratio of a table's memory to its size: the bytes, and a double decoded from each.</summary>
    public const int MaxMemoryFactor = 1 + sizeof(double);

    /// <summary>The text that precedes the hash in a reference.</summary>
    public const string ReferencePrefix = "table:";

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdef");

    /// <summary>Creates a table.</summary>
    /// <param name="bytes">The content, which the caller must not change afterwards.</param>
    /// <exception cref="TableException">The content is empty or larger than <see cref="MaxBytes"/>.</exception>
    public Table(ReadOnlyMemory<byte> bytes)
    {
        if (bytes.Length is 0 or > MaxBytes)
        {
            throw new TableException($"a table has {bytes.Length} bytes; the allowed range is 1 to {MaxBytes}");
        }

        Bytes = bytes;
        Hash = Convert.ToHexStringLower(SHA256.HashData(bytes.Span));
    }

    /// <summary>The content.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>The SHA-256 of the content as 64 lower-case hexadecimal digits.</summary>
    public string Hash { get; }

    /// <summary>The value by which a campaign refers to this table.</summary>
    public string Reference => ReferencePrefix + Hash;

    /// <summary>Returns whether a text is a well-formed hash, and therefore safe in a path, key or URL.</summary>
    public static bool IsHash(string text) =>
        text.Length == 2 * SHA256.HashSizeInBytes && !text.AsSpan().ContainsAnyExcept(HexDigits);

    /// <summary>Returns the hash in a reference, or null if the text is not a reference.</summary>
    public static string? ParseReference(string text)
    {
        if (!text.StartsWith(ReferencePrefix, StringComparison.Ordinal))
        {
            return null;
        }

        var hash = text[ReferencePrefix.Length..];
        return IsHash(hash) ? hash : null;
    }
}

/// <summary>The error for a table that is too large, malformed or does not match its hash.</summary>
public sealed class TableException(string message) : Exception(message);
