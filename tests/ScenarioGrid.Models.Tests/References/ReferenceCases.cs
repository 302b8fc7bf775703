using System.Globalization;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// Compares the values that a test computes with the expected values and recorded errors in the tables of reference
/// cases. The tables are in src/ScenarioGrid.Models/References, and each row has an id such as A7.
/// </summary>
internal static class ReferenceCases
{
    private static readonly Dictionary<string, ReferenceCase> ById =
        Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "References"), "*.txt")
            .SelectMany(f => ReferenceCase.Parse(File.ReadLines(f))).ToDictionary(c => c.Id);

    /// <summary>Errors below this threshold count as rounding, so that the tables do not have to track them.</summary>
    private const double Rounding = 1e-14;

    /// <summary>
    /// Asserts that the values are within the tolerance of the case, and that the table records the observed error.
    /// </summary>
    public static void Check(string id, params double[] actual)
    {
        var row = ById[id];
        var error = row.ComputeError(actual);
        var observed = error.ToString("0e0", CultureInfo.InvariantCulture);
        var values = string.Join(" ", actual.Select(a => a.ToString("R", CultureInfo.InvariantCulture)));
        Assert.True(error <= row.Tolerance, $"{id}: {values} is off by {observed}, allowed {row.Tolerance}");

        // The table records one digit of the error, so allow a factor of 1.6 either way.
        var recorded = Math.Max(row.Error!.Value, Rounding);
        Assert.True(error <= recorded * 1.6 && Math.Max(error, Rounding) >= recorded / 1.6,
            $"{id}: the observed error is {observed}, but the table records {row.Error}");
    }
}
