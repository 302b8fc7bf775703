using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The division of liquidation orders among the blocks of a tick.</summary>
internal static class OrderSlicing
{
    /// <summary>
    /// Divides this tick's order into slices. The first slice sets the limit price, and the rest follows as fast as the
    /// venue refills the sender's share of its depth up to that price.
    /// </summary>
    /// <remarks>The later blocks lack <paramref name="lacking"/> of the depth that the first slice implies.</remarks>
    public static void Slice<TInput>(
        this Orders<TInput> orders, in Tick tick, int i, Vec slices, Vec depthShare, Vec lacking = default)
        where TInput : IUnit
    {
        if (((slices > 1) & (orders.Order[i] > 0)).None)
        {
            orders.SetSchedule(i, default);
            return;
        }

        var first = orders.Order[i] / Vec.Max(slices, 1);
        var refilled = (orders.Refills(tick, i) - 1) * (first + orders.Consumed[i] * depthShare);
        var later = Vec.Max(refilled - lacking, 0);
        orders.SetLimit(tick, i, Vec.Where(slices > 1, orders.Order[i]), new TickDepth(first, later));
    }

    /// <summary>Returns the mean share of the consumed depth that is restored between two of keepers' rounds.</summary>
    /// <remarks>The number of blocks from one round to the next is geometrically distributed.</remarks>
    public static Vec GetShareBetween(this in Recovery recovery, in KeeperRounds rounds)
    {
        var roundsPerBlock = Vec.Min(rounds.Count / (1 + recovery.LaterBlocks), 1);
        var share = recovery.Share / (recovery.Share + roundsPerBlock * (1 - recovery.Share));
        return Vec.Min(share, (recovery.Refills - 1) / Vec.Max(rounds.Count - 1, 1));
    }

    /// <summary>Returns the number of times that keepers can take the venue's depth in their rounds.</summary>
    public static Vec GetMaxSlices(this in Recovery recovery, in KeeperRounds rounds) =>
        1 + (rounds.Count - 1) * recovery.GetShareBetween(rounds);
}
