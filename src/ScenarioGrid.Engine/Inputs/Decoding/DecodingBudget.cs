namespace ScenarioGrid.Engine.Inputs.Decoding;

/// <summary>The memory that the decoding of one file may still allocate.</summary>
/// <remarks>Memory is never returned to the budget, because a reader may keep what it has decoded. The limits are
/// assumed.</remarks>
/// <param name="fileBytes">The size of the file.</param>
/// <param name="expectedBytes">The size of the plain values, if it is known from another source, or 0.</param>
internal sealed class DecodingBudget(long fileBytes, double expectedBytes)
{
    private const long MinBytes = 128L << 20;
    private const long MaxBytes = 8L << 30;
    private const int BytesPerFileByte = 200;
    private const int BytesPerExpectedByte = 16;

    private readonly long _limit =
        (long)Math.Min(MinBytes + BytesPerFileByte * fileBytes + BytesPerExpectedByte * expectedBytes, MaxBytes);

    private long _used;

    /// <summary>Rejects a file whose structure does not meet a condition.</summary>
    /// <param name="condition">The condition.</param>
    /// <param name="subject">The part of the file, such as "a page".</param>
    public static void Require(bool condition, string subject)
    {
        if (!condition)
        {
            throw new InvalidDataException($"{subject} is invalid");
        }
    }

    /// <summary>Accounts for items that are about to be allocated, and returns their number.</summary>
    /// <exception cref="InvalidDataException">The items do not fit.</exception>
    public int Reserve(long count, long bytesEach)
    {
        Require(count >= 0, "a length");
        if (count > Math.Min((_limit - _used) / bytesEach, Array.MaxLength))
        {
            throw new InvalidDataException(FormattableString.Invariant(
                $"its {fileBytes:N0} bytes would take more than {_limit >> 20:N0} MiB of memory when decoded"));
        }

        _used += count * bytesEach;
        return (int)count;
    }
}
