namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>The recovery of a venue's depth over the blocks of one tick.</summary>
/// <remarks>
/// <para>
/// Takers consume the input q in each block, and the share s of all consumed depth is restored after each block. D is
/// the consumed depth just after the trades of a block. After c blocks:
/// </para>
/// <code>
/// G      = (1 - (1 - s)^c) / s
/// D(c)   = (1 - s)^c * D(0) + q * G
/// mean E = (1 - s) * (q / s + (D(0) - q / s) * G / c)      mean consumed depth before a block's trades
/// </code>
/// <para>Source: Obizhaeva and Wang (2013), in discrete time.</para>
/// </remarks>
/// <param name="LaterBlocks">Number of blocks in the tick after the first one. It may be fractional.</param>
/// <param name="Share">Share of the consumed depth that is restored after each block, above 0.</param>
public readonly record struct Recovery(Vec LaterBlocks, Vec Share)
{
    /// <summary>Number of times that the depth can be taken in the tick, at least 1.</summary>
    public Vec Refills => 1 + LaterBlocks * Share;

    /// <summary>Creates the recovery in a tick. A block interval of 0 gives a single block.</summary>
    public static Recovery Create(double seconds, Vec blockInterval, Vec refillTime) => new(
        Vec.Where(blockInterval > 0, Vec.Max(seconds / blockInterval - 1, 0)),
        Vec.Select((blockInterval > 0) & (refillTime > blockInterval), blockInterval / refillTime, 1));

    /// <summary>Returns the paths on which a block ends in a tick. This holds in any tick of a block or more.</summary>
    public static Mask EndsBlock(in Tick tick, Vec blockInterval)
    {
        // The tolerance keeps rounding errors from moving the end of a block into the next tick.
        const double Tolerance = 1e-6;
        return Vec.Floor(tick.End / blockInterval + Tolerance) > Vec.Floor(tick.Start / blockInterval + Tolerance);
    }

    /// <summary>Returns the refill time that is equivalent to an exponential recovery with a half-life.</summary>
    public static Vec RefillTimeFor(Vec halfLife, Vec blockInterval) =>
        blockInterval / -LaneMath.Expm1(-LaneMath.Log(2) * blockInterval / halfLife);

    /// <summary>Returns 1 - (1 - share)^blocks: the total of a share of the remainder taken in every block.</summary>
    public static Vec Compound(Vec share, Vec blocks)
    {
        var isComplete = share >= 1;
        var partial = isComplete.All ? 1 : -LaneMath.Expm1(blocks * LaneMath.Log1p(-Vec.Where(!isComplete, share)));
        return Vec.Where(blocks > 0, Vec.Select(isComplete, 1, partial));
    }

    /// <summary>Returns the share of the consumed depth that is restored in a number of blocks.</summary>
    public Vec RestoredAfter(Vec blocks) => Compound(Share, blocks);

    /// <summary>Returns a run of blocks with equal trades, reduced so that they stay within the capacity.</summary>
    /// <param name="blocks">Number of blocks.</param>
    /// <param name="wanted">Input that takers offer in each block.</param>
    /// <param name="consumed">Consumed depth just after the trades of the block before the run.</param>
    /// <param name="capacity">Largest depth that can be consumed.</param>
    public BlockRun Run(Vec blocks, Vec wanted, Vec consumed, Vec capacity)
    {
        var exists = blocks > 0;
        var restored = RestoredAfter(blocks);
        var accumulation = restored / Share;
        var remaining = consumed * (1 - restored);
        var maxSlice = Vec.Min(Vec.Max(capacity - remaining, 0) / accumulation, capacity);
        var slice = Vec.Where(exists, Vec.Min(wanted, maxSlice));
        var steadyState = slice / Share;
        var mean = (1 - Share) * (steadyState + (consumed - steadyState) * accumulation / blocks);
        var consumedBefore = Vec.Where(exists, Vec.Clamp(mean, 0, Vec.Max(capacity - slice, 0)));
        return new BlockRun(blocks, slice, consumedBefore, remaining + slice * accumulation);
    }
}

/// <summary>Consecutive blocks in which takers trade the same amount.</summary>
/// <param name="Blocks">Number of blocks.</param>
/// <param name="Slice">Input in each block.</param>
/// <param name="ConsumedBefore">Mean consumed depth before the trades of a block.</param>
/// <param name="ConsumedAfter">Consumed depth just after the trades of the last block.</param>
public readonly record struct BlockRun(Vec Blocks, Vec Slice, Vec ConsumedBefore, Vec ConsumedAfter)
{
    /// <summary>Input in all blocks together.</summary>
    public Vec Input => Blocks * Slice;
}
