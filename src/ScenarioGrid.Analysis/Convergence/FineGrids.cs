using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The choice of the finer grid with which a campaign's grid is compared.</summary>
/// <remarks>
/// Every tick is divided by the same factor, but not below one block. The short ticks around shocks are therefore
/// checked too, if the campaign has made them longer than a block.
/// </remarks>
public static class FineGrids
{
    /// <summary>
    /// The factors by which ticks are divided. They start at 4, because errors saturate and a smaller factor can hide
    /// them. They turn round ticks into round ticks.
    /// </summary>
    private static readonly double[] Factors =
        [4, 5, 6, 10, 12, 15, 20, 30, 60, 120, 180, 360, 720, 1440, 3600, double.PositiveInfinity];

    /// <summary>Returns true if a tick is at most one of the campaign's blocks long.</summary>
    public static bool IsOneBlock(Campaign campaign, double tick) => tick <= campaign.BlockSeconds * (1 + 1e-9);

    /// <summary>Returns the finest grid with at most the given number of ticks, or null if there is none.</summary>
    public static TimeGrid? FindFinest(Campaign campaign, long maxTicks) =>
        GetCandidates(campaign).Where(grid => grid.Count <= maxTicks).MaxBy(grid => grid.Count);

    /// <summary>Returns the grid with the fewest ticks that is clearly finer, or null if all are too large.</summary>
    public static TimeGrid? FindCoarsest(Campaign campaign) => GetCandidates(campaign).MinBy(grid => grid.Count);

    private static IEnumerable<TimeGrid> GetCandidates(Campaign campaign) => Factors
        .Select(factor => Refine(campaign.Grid, tick => Math.Max(campaign.BlockSeconds, tick / factor)))
        .OfType<TimeGrid>();

    private static TimeGrid? Refine(TimeGrid grid, Func<double, double> getLongestPart)
    {
        // A grid in which no tick is split can be divided into any number of parts.
        var source = grid.ShortestTick == grid.BaseTick ? TimeGrid.Uniform(grid.BaseTick, grid.Count) : grid;
        try
        {
            return source.Refine(getLongestPart);
        }
        catch (OverflowException)
        {
            return null;
        }
    }
}
