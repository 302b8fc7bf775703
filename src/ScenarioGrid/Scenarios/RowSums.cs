using System.Runtime.InteropServices;
using ScenarioGrid.Models.Kernel;

namespace ScenarioGrid.Scenarios;

/// <summary>Sums of rows of one value per path.</summary>
internal static class RowSums
{
    /// <summary>Adds rows to a sum, one after the other: no addition then waits for the one before it.</summary>
    /// <param name="rows">[rows * paths].</param>
    /// <param name="sum">[paths].</param>
    public static void Add(ReadOnlySpan<double> rows, Span<double> sum)
    {
        var to = MemoryMarshal.Cast<double, Vec>(sum);
        for (var left = MemoryMarshal.Cast<double, Vec>(rows); !left.IsEmpty; left = left[to.Length..])
        {
            var row = left[..to.Length];
            for (var i = 0; i < to.Length; i++)
            {
                to[i] += row[i];
            }
        }
    }
}
