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

        var first = 0;
        for (var length = starts.Length; length > 1; length -= length / 2)
        {
            first += (values <= starts[first + length / 2]).None ? length / 2 : 0;
        }

        var last = first;
        while (last + 1 < starts.Length && (values >= starts[last + 1]).Any)
        {
            last++;
        }

        return new BinWindow(first, last);
    }
}
