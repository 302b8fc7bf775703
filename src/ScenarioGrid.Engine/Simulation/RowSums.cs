using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Sums of rows of one value per path.</summary>
internal static class RowSums
{
    /// <summary>Adds rows to a sum, one after the other: no addition then waits for the one before it.</summary>
    /// <param name="rows">[rows * paths].</param>
    /// <param name="sum">[paths].</param>
    public static void Add(ReadOnlySpan<double> rows, Span<double> sum)
    {
        var to = MemoryMarshal.Cast<double, Vec>(sum);
        var left = MemoryMarshal.Cast<double, Vec>(rows);
        var n = to.Length;

        // Four rows at a time, in the same order: the sum is read and written a quarter as often.
        for (; left.Length >= 4 * n; left = left[(4 * n)..])
        {
            ReadOnlySpan<Vec> a = left[..n], b = left.Slice(n, n), c = left.Slice(2 * n, n), d = left.Slice(3 * n, n);
            for (var i = 0; i < n; i++)
            {
                to[i] = to[i] + a[i] + b[i] + c[i] + d[i];
            }
        }

        for (; !left.IsEmpty; left = left[n..])
        {
            var row = left[..n];
            for (var i = 0; i < n; i++)
            {
                to[i] += row[i];
            }
        }
    }
}
