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
        var totals = MemoryMarshal.Cast<double, Vec>(sum);
        var remaining = MemoryMarshal.Cast<double, Vec>(rows);
        var rowLength = totals.Length;

        // Adding four rows per pass keeps the order of additions and reduces memory traffic on the sum by 75 %.
        for (; remaining.Length >= 4 * rowLength; remaining = remaining[(4 * rowLength)..])
        {
            var a = remaining[..rowLength];
            var b = remaining.Slice(rowLength, rowLength);
            var c = remaining.Slice(2 * rowLength, rowLength);
            var d = remaining.Slice(3 * rowLength, rowLength);
            for (var i = 0; i < rowLength; i++)
            {
                totals[i] = totals[i] + a[i] + b[i] + c[i] + d[i];
            }
        }

        for (; !remaining.IsEmpty; remaining = remaining[rowLength..])
        {
            var row = remaining[..rowLength];
            for (var i = 0; i < rowLength; i++)
            {
                totals[i] += row[i];
            }
        }
    }
}
