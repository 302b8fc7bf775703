namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The detection of steps in a price history at which the unit changes and not the price.</summary>
/// <remarks>No market rises 500-fold in one step. A token can lose as much, as LUNA did on 12 May 2022, but the steps
/// next to such a fall are violent too. All limits are assumed.</remarks>
public static class ScaleBreaks
{
    /// <summary>A ratio of prices that suggests a thousands separator or other decimals.</summary>
    public const double Ratio = 500;

    /// <summary>A ratio that suggests cents instead of dollars, if a calm market rises by it.</summary>
    public const double CalmRatio = 50;

    /// <summary>The ratio of consecutive prices from which a market is not calm.</summary>
    private const double ViolentRatio = 1.5;

    /// <summary>The range of a fall that suggests a change from cents to dollars.</summary>
    private const double MinCentsRatio = 90;
    private const double MaxCentsRatio = 110;

    /// <summary>The number of calm steps after such a fall that tell it from a collapse.</summary>
    private const int CalmSteps = 5;

    /// <summary>Returns the ratio of the larger of two positive prices to the smaller.</summary>
    public static double GetRatio(double one, double other) => Math.Max(one / other, other / one);

    /// <summary>Returns the indices of the prices whose scale differs from that of the previous one.</summary>
    /// <param name="prices">Positive prices in the order of time.</param>
    public static IReadOnlyList<int> Find(IReadOnlyList<double> prices)
    {
        ArgumentNullException.ThrowIfNull(prices);
        double GetSize(int step) => step > 0 && step < prices.Count ? GetRatio(prices[step], prices[step - 1]) : 1;
        bool IsRise(int step) => prices[step] > prices[step - 1];

        // A neighbour that reverses the step is the other end of an outlier.
        bool IsViolent(int neighbour, int step) => GetSize(neighbour) >= ViolentRatio
            && (GetSize(neighbour) < CalmRatio || IsRise(neighbour) == IsRise(step));
        bool IsCalm(int step) => !IsViolent(step - 1, step) && !IsViolent(step + 1, step);

        bool LeavesCents(int step) => GetSize(step) is >= MinCentsRatio and <= MaxCentsRatio
            && Enumerable.Range(step + 1, CalmSteps).All(next => next < prices.Count && GetSize(next) < ViolentRatio);
        var large = Enumerable.Range(0, prices.Count).Where(step => GetSize(step) >= CalmRatio).ToList();
        var rises = large.FindAll(step => IsRise(step) && (GetSize(step) >= Ratio || IsCalm(step)));

        // Once a rise has shown that the history mixes units, a large fall is no longer taken for a crash.
        return rises.Count > 0
            ? large
            : large.FindAll(step => (GetSize(step) >= Ratio || LeavesCents(step)) && IsCalm(step));
    }

    /// <summary>Describes a ratio of prices that is taken for a change of scale.</summary>
    public static string Describe(double ratio) => FormattableString.Invariant(
        $"the price changes by a factor of {ratio:G3}, which suggests another scale, such as other decimals");
}
