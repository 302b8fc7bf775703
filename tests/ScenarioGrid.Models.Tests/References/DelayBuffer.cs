namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The delay buffer of Arbitrum. A late sequencer depletes it, which bounds how long forced transactions can be
/// delayed.
/// </summary>
/// <remarks>
/// <code>
/// elapsed    = end - start
/// unexpected = clamp(sequenced - start - threshold, 0, elapsed)
/// new buffer = clamp(buffer + elapsed * replenishBasisPoints / 10000 - unexpected, threshold, maxBuffer)
/// </code>
/// <para>Source: OffchainLabs/nitro-contracts at 6748733, DelayBuffer.calcBuffer.</para>
/// </remarks>
public static class DelayBuffer
{
    private const long BasisPoints = 10_000;

    /// <summary>Returns the buffer after a message, in the exact integer arithmetic of the contract.</summary>
    /// <param name="start">Block of the previous delayed message.</param>
    /// <param name="end">Block of this delayed message, at least <paramref name="start"/>.</param>
    /// <param name="buffer">Current buffer, in blocks.</param>
    /// <param name="sequenced">
    /// Block at which the previous message was sequenced, at least <paramref name="start"/>.
    /// </param>
    /// <param name="threshold">Longest delay that does not deplete the buffer.</param>
    /// <param name="maxBuffer">Maximum buffer.</param>
    /// <param name="replenishBasisPoints">Blocks added to the buffer per 10,000 elapsed blocks.</param>
    public static long Next(
        long start, long end, long buffer, long sequenced, long threshold, long maxBuffer, long replenishBasisPoints)
    {
        var elapsed = end - start;
        var delay = sequenced - start;
        buffer += elapsed * replenishBasisPoints / BasisPoints;
        var unexpected = Math.Min(Math.Max(delay - threshold, 0), elapsed);
        if (buffer > unexpected)
        {
            buffer -= unexpected;
            if (buffer > threshold)
            {
                return Math.Min(buffer, maxBuffer);
            }
        }

        return threshold;
    }
}
