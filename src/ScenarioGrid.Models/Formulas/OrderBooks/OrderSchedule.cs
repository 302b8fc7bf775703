namespace ScenarioGrid.Models.Formulas.OrderBooks;

/// <summary>The distribution of the orders on one side of a venue over the blocks of a tick.</summary>
/// <remarks>
/// Every field is an amount of input, so the schedules of several senders add up. Paced orders trade at their combined
/// pace from the second block until they are filled. Steady orders trade alongside them and last until the tick ends.
/// </remarks>
/// <param name="First">Input in the first block.</param>
/// <param name="Paced">Input that follows as fast as the senders' limit prices allow.</param>
/// <param name="Pace">Input that the paced orders would trade if they lasted for all later blocks.</param>
/// <param name="Steady">Input that is spread evenly over the later blocks.</param>
public readonly record struct OrderSchedule(Vec First, Vec Paced, Vec Pace, Vec Steady)
{
    private const double RoundingTolerance = 1e-12;

    /// <summary>Input in the blocks after the first.</summary>
    public Vec Later => Paced + Steady;

    /// <summary>Share of the later blocks in which the paced orders trade.</summary>
    public Vec PacedDuration => Vec.Where(Paced > 0, Paced / Vec.Max(Pace, Paced));

    /// <summary>Creates the schedule of a total input. The part that is not scheduled for later trades first.</summary>
    public static OrderSchedule Create(Vec total, Vec paced, Vec pace, Vec steady)
    {
        var available = Vec.Max(total, 0);
        steady = Vec.Clamp(steady, 0, available);
        paced = Vec.Clamp(paced, 0, available - steady);
        return new OrderSchedule(total - steady - paced, paced, Vec.Where(paced > 0, Vec.Max(pace, paced)), steady);
    }

    /// <summary>Returns the filled input, treating a difference from the order within rounding error as none.</summary>
    public static Vec RoundFill(Vec filled, Vec order) =>
        Vec.Select(filled > order * (1 - RoundingTolerance), order, filled);

    /// <summary>Returns the schedule with all amounts multiplied by a factor.</summary>
    public OrderSchedule Scale(Vec factor) => new(First * factor, Paced * factor, Pace * factor, Steady * factor);

    /// <summary>Returns the schedule of another total input with the same timing.</summary>
    public OrderSchedule ScaleTo(Vec total) => Scale(Vec.Where(First + Later > 0, total / (First + Later)));

    /// <summary>
    /// Returns the number of equal slices that cost about as much as this schedule if each meets the full depth.
    /// </summary>
    public Vec CountSlices(in Recovery recovery)
    {
        // With a linear price impact, the cost of each part is its input times the depth that it keeps consumed.
        var refills = recovery.Refills - 1;
        var steadyDepth = Steady / Vec.Max(refills, 1);
        var pacedDepth = Vec.Min(Pace / refills, Paced) + steadyDepth;
        var cost = First * First + Vec.Where(Paced > 0, Paced * pacedDepth) + Steady * steadyDepth;
        var total = First + Later;
        return Vec.Select((Later > 0) & (cost > 0), Vec.Clamp(total * total / cost, 1, recovery.Refills), 1);
    }

    /// <summary>
    /// Returns the schedule after the first block has filled the given input. The rest of that block's orders follows
    /// in the later blocks, as fast as the venue accepts it.
    /// </summary>
    public OrderSchedule AfterFirstBlock(Vec filled, in Recovery recovery)
    {
        var excess = Vec.Where(recovery.LaterBlocks > 0, First - filled);
        return new OrderSchedule(filled, Paced + excess, Pace + excess * Vec.Max(recovery.LaterBlocks, 1), Steady);
    }

    /// <summary>Divides the later blocks into those with paced orders and those with steady orders only.</summary>
    /// <param name="recovery">Recovery of the venue's depth.</param>
    /// <param name="consumed">Consumed depth just after the first block.</param>
    /// <param name="capacity">Largest depth that can be consumed.</param>
    /// <param name="maxSlice">Largest input in one block.</param>
    public (BlockRun Paced, BlockRun Unpaced) Divide(in Recovery recovery, Vec consumed, Vec capacity, Vec maxSlice)
    {
        var blocks = recovery.LaterBlocks;
        var steady = Vec.Where(blocks > 0, Steady / blocks);
        var sustainable = Vec.Max(Vec.Min(maxSlice, capacity * recovery.Share) - steady, 0);

        // Paced orders last longer than their senders intend if the venue cannot take them at their pace.
        var room = Vec.Max(capacity - consumed, 0) * (1 - recovery.Share);
        var beyondRoom = Vec.Select(recovery.Share >= 1, Paced, Paced - room);
        var forced = Vec.Where(beyondRoom > 0, beyondRoom / sustainable);
        forced = Vec.Max(forced, Paced / Vec.Max(maxSlice - steady, 0));
        var pacedBlocks = Vec.Where(Paced > 0, Vec.Min(Vec.Max(Vec.Max(PacedDuration * blocks, forced), 1), blocks));
        var slice = Vec.Where(pacedBlocks > 0, Paced / pacedBlocks) + steady;
        var paced = recovery.Run(pacedBlocks, Vec.Min(slice, maxSlice), consumed, capacity);
        return (paced, recovery.Run(blocks - pacedBlocks, Vec.Min(steady, maxSlice), paced.ConsumedAfter, capacity));
    }
}
