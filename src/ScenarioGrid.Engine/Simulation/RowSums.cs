using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Vectorised summation of rows that hold one value per path.</summary>
internal static class RowSums
{
    /// <summary>
    /// Adds each row to the sum. Working row by row keeps consecutive additions independent of each other.
    /// </summary>
    /// <param name="rows">The rows, stored consecutively.</param>
    /// <param name="sum">The running sum, with one value per path.</param>
    public static void Add(ReadOnlySpan<double> rows, Span<double> sum)
    {
        var to = MemoryMarshal.Cast<double, Vec>(sum);
        var left = MemoryMarshal.Cast<double, Vec>(rows);
        var n = to.Length;

        // Adding four rows per pass keeps the order of additions and reduces memory traffic on the sum by 75 %.
        for (; left.Length >= 4 * n; left = left[(4 * n)..])
        {
            var a = left[..n];
            var b = left.Slice(n, n);
            var c = left.Slice(2 * n, n);
            var d = left.Slice(3 * n, n);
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
