namespace ScenarioGrid.Models.Parts.Time;

/// <summary>A first-in, first-out queue in a fixed number of cohorts, each with a length and an even load.</summary>
/// <remarks>
/// Lane rows hold the cohorts, the newest first. The length orders the queue, and the load is what that stretch of it
/// carries. For example, a delay line has lengths in seconds and loads in dollars.
/// </remarks>
/// <param name="lengths">Length of each cohort.</param>
/// <param name="loads">Load of each cohort.</param>
internal readonly struct QueueCohorts(Lane lengths, Lane loads)
{
    /// <summary>
    /// Adds the newest cohort. To make room, it merges the two neighbours whose merger changes the area under the
    /// cumulative load least (Visvalingam and Whyatt, 1993).
    /// </summary>
    public void Add(int i, Vec length, Vec load)
    {
        var count = lengths.Rows;
        Vec leastError = double.MaxValue;
        var mergedRow = Vec.Zero;
        for (var row = 1; row < count; row++)
        {
            var error = Vec.Abs(lengths[row, i] * loads[row - 1, i] - lengths[row - 1, i] * loads[row, i]);
            mergedRow = Vec.Select(error <= leastError, row, mergedRow);
            leastError = Vec.Min(error, leastError);
        }

        for (var row = count - 1; row > 0; row--)
        {
            var stays = mergedRow <= row;
            var receives = mergedRow >= row;
            lengths[row, i] = Vec.Where(stays, lengths[row, i]) + Vec.Where(receives, lengths[row - 1, i]);
            loads[row, i] = Vec.Where(stays, loads[row, i]) + Vec.Where(receives, loads[row - 1, i]);
        }

        lengths[0, i] = length;
        loads[0, i] = load;
    }

    /// <summary>Keeps the newest cohorts up to a total length, and returns the load that stays and that leaves.
    /// </summary>
    /// <remarks>
    /// A queue without a load is cleared. A caller may therefore skip a vector that has no load, without making a
    /// path's result depend on its neighbours.
    /// </remarks>
    public (Vec Kept, Vec Released) Keep(int i, Vec length)
    {
        Vec kept = 0;
        Vec released = 0;
        for (var row = 0; row < lengths.Rows; row++)
        {
            var share = Vec.Where(length > 0, Vec.Select(lengths[row, i] > length, length / lengths[row, i], 1));
            length -= lengths[row, i];
            released += loads[row, i] * (1 - share);
            lengths[row, i] *= share;
            loads[row, i] *= share;
            kept += loads[row, i];
        }

        for (var row = 0; row < lengths.Rows; row++)
        {
            lengths[row, i] = Vec.Where(kept > 0, lengths[row, i]);
        }

        return (kept, released);
    }
}
