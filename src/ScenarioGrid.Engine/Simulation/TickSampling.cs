using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The choice of the ticks at which a chart shows a time series.</summary>
/// <remarks>
/// Points that are evenly spaced in time would miss a brief shock, and points that are evenly spaced in ticks would
/// leave the calm periods almost empty. The points are therefore evenly spaced in the mean of the two: the share of the
/// time that has passed and the share of the ticks. No gap is much more than twice as wide as under either rule alone.
/// </remarks>
public static class TickSampling
{
    /// <summary>Absorbs the rounding of a position that falls exactly on a tick.</summary>
    private const double Tolerance = 1e-12;

    /// <summary>Returns ascending tick indices, which include the first and the last.</summary>
    /// <param name="grid">The time grid.</param>
    /// <param name="ticks">The number of ticks to choose from, starting with the first.</param>
    /// <param name="maxPoints">The largest number of indices, which must be at least 2.</param>
    public static int[] Select(TimeGrid grid, int ticks, int maxPoints)
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentOutOfRangeException.ThrowIfLessThan(maxPoints, 2);
        return ticks <= maxPoints
            ? [.. Enumerable.Range(0, ticks)]
            : [.. Enumerable.Range(0, maxPoints).Select(p => Find(grid, ticks - 1, p / (maxPoints - 1.0))).Distinct()];
    }

    /// <summary>Returns the last tick whose position, from 0 to 1, is at most the given one.</summary>
    private static int Find(TimeGrid grid, int lastTick, double position)
    {
        var lastStart = grid.GetStart(lastTick);
        var low = 0;
        var high = lastTick;
        while (low < high)
        {
            var middle = low + (high - low + 1) / 2;
            if ((grid.GetStart(middle) / lastStart + (double)middle / lastTick) / 2 <= position + Tolerance)
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }

        return low;
    }
}
