namespace ScenarioGrid.Models.Tests.Kernel;

/// <summary>Means over paths are what they should be within 4 standard errors.</summary>
internal static class StandardErrors
{
    /// <summary>Mean of a lane over the paths.</summary>
    public static double Mean(this Lane lane) => lane.Span.ToArray().Average();

    /// <param name="expected">The mean as it should be.</param>
    /// <param name="actual">Mean over the paths.</param>
    /// <param name="deviation">Standard deviation of a path.</param>
    /// <param name="paths">Number of paths.</param>
    /// <param name="bias">What the mean may be off besides.</param>
    public static void AssertMean(double expected, double actual, double deviation, int paths, double bias = 0)
    {
        var error = deviation / Math.Sqrt(paths);
        Assert.True(Math.Abs(actual - expected) <= 4 * error + bias, $"{actual}, not {expected} within 4 x {error}");
    }

    /// <summary>The mean of a sample, known so well that a miss of a few percent would show.</summary>
    public static void AssertMean(double expected, double[] sample, double floor = 0)
    {
        var mean = sample.Average();
        var error = Math.Sqrt(sample.Sum(v => (v - mean) * (v - mean))) / sample.Length;
        Assert.True(Math.Abs(mean - expected) <= 4 * error + floor,
            $"mean {mean:R}, expected {expected:R}, s.e. {error:R}");
        Assert.True(expected == 0 || error < 0.02 * Math.Abs(expected), $"s.e. {error:R} has no teeth");
    }

    /// <summary>Of all paths, such a share is 1 and the others are 0.</summary>
    public static void AssertShare(double expected, double actual, int paths, double bias = 0) =>
        AssertMean(expected, actual, Math.Sqrt(expected * (1 - expected)), paths, bias);
}
