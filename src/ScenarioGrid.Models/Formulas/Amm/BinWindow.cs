namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>The consecutive bins of a sorted table in which the values of a vector of paths lie.</summary>
/// <remarks>
/// A lookup that selects the last bin that each path has reached needs to visit only these bins. Its result is the same
/// as if it had visited all bins, so it does not depend on the other paths.
/// </remarks>
/// <param name="First">A bin that starts below all values, or the first bin.</param>
/// <param name="Last">A bin after which all bins start above all values.</param>
internal readonly record struct BinWindow(int First, int Last)
{
    /// <summary>Largest number of bins for which visiting all of them is faster than a search.</summary>
    private const int MaxUnsearched = 12;

    /// <summary>Finds the window, given the start of each bin in ascending order.</summary>
    public static BinWindow Find(ReadOnlySpan<double> starts, Vec values)
    {
        if (starts.Length <= MaxUnsearched)
        {
            return new BinWindow(0, starts.Length - 1);
        }

        var min = double.PositiveInfinity;
        var max = double.NegativeInfinity;
        for (var path = 0; path < Vec.Width; path++)
        {
            min = double.MinNumber(min, values[path]);
            max = double.MaxNumber(max, values[path]);
        }

        var first = FindLastBelow(starts, min);
        var last = first;
        while (last + 1 < starts.Length && starts[last + 1] <= max)
        {
            last++;
        }

        return new BinWindow(first, last);
    }

    private static int FindLastBelow(ReadOnlySpan<double> starts, double value)
    {
        var bin = 0;
        for (var length = starts.Length; length > 1; length -= length / 2)
        {
            bin += starts[bin + length / 2] < value ? length / 2 : 0;
        }

        return bin;
    }
}
