using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>
/// Two tick lengths in seconds whose results must agree, and the number of long ticks in the horizon.
/// </summary>
/// <remarks>
/// The horizon grows with the tick, so that every pair is cheap and dynamics that take days are tested at hours.
/// </remarks>
internal sealed record StepPair(double Fine, double Coarse, int CoarseTicks = 80)
{
    private const double Hour = 3600;

    public double Horizon => Coarse * CoarseTicks;

    /// <summary>Returns the pairs up to a tick limit. A tick above the limit is shortened to fit.</summary>
    public static IEnumerable<StepPair> GetAll(double block, double limit)
    {
        StepPair[] pairs = [new(block, 5 * block), new(block, 25 * block), new(25 * block, Hour), new(Hour, 8 * Hour)];
        return pairs
            .Select(pair => pair with { Coarse = Math.Floor(Math.Min(pair.Coarse, limit) / pair.Fine) * pair.Fine })
            .Where(pair => pair.Coarse > pair.Fine)
            .Distinct()
            .Prepend(new StepPair(block / 4, block, CoarseTicks: 240));
    }

    /// <summary>Creates the grid with the given tick lengths in the two halves of the horizon.</summary>
    public TimeGrid CreateGrid(double firstHalf, double secondHalf)
    {
        var middle = Horizon / 2;
        return TimeGrid.Create(Coarse, CoarseTicks, Fine, (start, end) => Math.Min(
            start < middle - Fine / 2 ? firstHalf : Coarse,
            end > middle + Fine / 2 ? secondHalf : Coarse));
    }
}
