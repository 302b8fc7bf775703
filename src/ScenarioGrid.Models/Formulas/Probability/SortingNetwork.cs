namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>A sorting network, which sorts rows of values on every path with a fixed sequence of comparisons.</summary>
/// <remarks>
/// Source: Batcher's merge exchange, in Knuth, The Art of Computer Programming 3, 5.2.2, algorithm M. It needs 191
/// comparisons for 32 rows.
/// </remarks>
internal static class SortingNetwork
{
    /// <summary>
    /// Returns the comparisons for a number of rows, as a flat list of pairs of a lower and a higher row index.
    /// </summary>
    /// <param name="rows">Rows to sort, at least 1.</param>
    public static int[] CreateComparisons(int rows)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(rows, 1);
        var pairs = new List<int>();
        var top = 1;
        while (2 * top < rows)
        {
            top *= 2;
        }

        for (var step = top; step > 0 && rows > 1; step /= 2)
        {
            // q and r are named as in Knuth's algorithm.
            var q = top;
            var r = 0;
            var distance = step;
            while (true)
            {
                for (var row = 0; row < rows - distance; row++)
                {
                    if ((row & step) == r)
                    {
                        pairs.AddRange([row, row + distance]);
                    }
                }

                if (q == step)
                {
                    break;
                }

                distance = q - step;
                q = q / 2;
                r = step;
            }
        }

        return [.. pairs];
    }

    /// <summary>Sorts the rows in ascending order on every path.</summary>
    /// <param name="rows">The rows.</param>
    /// <param name="comparisons">The result of <see cref="CreateComparisons"/> for this number of rows.</param>
    public static void Sort(Span<Vec> rows, ReadOnlySpan<int> comparisons)
    {
        for (var k = 0; k + 1 < comparisons.Length; k += 2)
        {
            var low = rows[comparisons[k]];
            var high = rows[comparisons[k + 1]];
            rows[comparisons[k]] = Vec.Min(low, high);
            rows[comparisons[k + 1]] = Vec.Max(low, high);
        }
    }
}
