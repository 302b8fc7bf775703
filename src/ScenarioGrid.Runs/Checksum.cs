using System.Security.Cryptography;
using System.Text;

namespace ScenarioGrid.Runs;

/// <summary>Derived results that are preceded by a checksum, which also covers what they were derived from.</summary>
internal static class Checksum
{
    /// <summary>Returns the checksum followed by the content.</summary>
    /// <param name="content">The derived results.</param>
    /// <param name="source">The hash of what the results were derived from.</param>
    public static byte[] Prepend(byte[] content, string source) => [.. Compute(content, source), .. content];

    /// <summary>Returns the content, or null if it is damaged or was derived from another source.</summary>
    public static byte[]? Verify(byte[] bytes, string source)
    {
        var content = bytes[Math.Min(bytes.Length, SHA256.HashSizeInBytes)..];
        return bytes.AsSpan().StartsWith(Compute(content, source)) ? content : null;
    }

    private static byte[] Compute(byte[] content, string source) =>
        SHA256.HashData([.. Encoding.UTF8.GetBytes(source), .. content]);
}
