using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Balancers.Parts;

/// <summary>The timing of one class of a router's orders on one side, which all its legs share.</summary>
/// <remarks>
/// The router keeps the senders' timing. It also spreads an order over as many blocks as its slippage limit and the
/// venues' capacity require, because it would retry the remainder in each of them.
/// </remarks>
/// <param name="PacedShare">Share of the order that follows the first block at a limited pace.</param>
/// <param name="PacedDuration">Share of the later blocks in which the paced part trades.</param>
/// <param name="SteadyShare">Share of the order that is spread evenly over the later blocks.</param>
internal readonly record struct OrderPacing(Vec PacedShare, Vec PacedDuration, Vec SteadyShare)
{
    /// <summary>The use of the venues' depth, for which the order is split.</summary>
    public DepthUse Use { get; private init; }

    /// <summary>Creates the timing of an order.</summary>
    /// <param name="order">Input of the new and retried orders.</param>
    /// <param name="schedule">Senders' timing of the new orders.</param>
    /// <param name="laterBlocks">Number of blocks in the tick after the first.</param>
    /// <param name="maxPerBlock">Input that the router's limits allow in one block.</param>
    public static OrderPacing Create(Vec order, in OrderSchedule schedule, Vec laterBlocks, Vec maxPerBlock)
    {
        var isSpread = (order > 0) & (laterBlocks > 0);
        var steady = Vec.Min(schedule.Steady, order);
        var prompt = order - steady;
        var blocksNeeded = Vec.Select(prompt > maxPerBlock, Vec.Min(prompt / maxPerBlock, 1 + laterBlocks), 1);
        var paced = Vec.Clamp(schedule.Paced, prompt - prompt / blocksNeeded, prompt);
        var duration = Vec.Max(schedule.PacedDuration, (blocksNeeded - 1) / laterBlocks);

        // Price impact grows with the square of a block's input. Equal parts in evenBlocks blocks cost the same.
        var first = prompt - paced;
        var laterSquares = Vec.Where(duration > 0, paced * paced / duration) + steady * (2 * paced + steady);
        var squares = first * first + laterSquares / laterBlocks;
        var evenBlocks = Vec.Select(squares > 0, order * order / squares, 1);
        var evenDuration = Vec.Where(isSpread, Vec.Clamp((evenBlocks - 1) / laterBlocks, 0, 1));
        return new OrderPacing(
            Vec.Where(isSpread, paced / order), Vec.Where(isSpread, duration), Vec.Where(isSpread, steady / order))
        {
            Use = new DepthUse(evenDuration, RestoresEveryBlock: false),
        };
    }

    /// <summary>Returns a schedule with a leg of this order added to it.</summary>
    public OrderSchedule AddLeg(in OrderSchedule schedule, Vec leg)
    {
        var paced = leg * PacedShare;
        var steady = leg * SteadyShare;
        var pace = Vec.Where(PacedDuration > 0, paced / PacedDuration);
        return new OrderSchedule(
            schedule.First + (leg - paced - steady), schedule.Paced + paced, schedule.Pace + pace,
            schedule.Steady + steady);
    }
}

/// <summary>The extent to which an order uses the depth that venues restore within a tick.</summary>
/// <param name="Duration">Share of the later blocks in which the order trades.</param>
/// <param name="RestoresEveryBlock">True if each block counts as a full depth, whatever the refill time.</param>
public readonly record struct DepthUse(Vec Duration, bool RestoresEveryBlock)
{
    /// <summary>The use to which a slippage limit applies. It starts from the best quote of each block.</summary>
    public static DepthUse EveryBlock => new(1, RestoresEveryBlock: true);

    /// <summary>Returns the number of times that the order takes the depth of a venue.</summary>
    public Vec GetMultiple(in Recovery recovery) =>
        1 + Duration * recovery.LaterBlocks * (RestoresEveryBlock ? 1 : recovery.Share);
}
