using System.Buffers;
using System.Numerics;

namespace ScenarioGrid.Import.Chains;

/// <summary>Strict conversions of hexadecimal text that starts with 0x.</summary>
internal static class Hex
{
    /// <summary>The digits of a hash or another value of 32 bytes.</summary>
    public const int WordDigits = 64;

    /// <summary>Returns the bytes of a text, or null if it is not valid.</summary>
    public static byte[]? ParseBytes(string? text)
    {
        if (text is null || !text.StartsWith("0x", StringComparison.Ordinal))
        {
            return null;
        }

        var bytes = new byte[(text.Length - 2) / 2];
        return Convert.FromHexString(text.AsSpan(2), bytes, out _, out _) == OperationStatus.Done
            && text.Length % 2 == 0 ? bytes : null;
    }

    /// <summary>Returns the value of a text with exactly this many digits, or null if it is not valid.</summary>
    public static BigInteger? ParseNumber(string? text, int digits) =>
        text?.Length == digits + 2 && ParseBytes(text) is { } bytes
            ? new BigInteger(bytes, isUnsigned: true, isBigEndian: true)
            : null;

    public static string FormatBytes(ReadOnlySpan<byte> bytes) => "0x" + Convert.ToHexStringLower(bytes);

    public static string FormatNumber(BigInteger value, int digits) =>
        "0x" + Convert.ToHexStringLower(value.ToByteArray(isUnsigned: true, isBigEndian: true)).PadLeft(digits, '0');
}
