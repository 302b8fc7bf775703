namespace ScenarioGrid.Testing;

/// <summary>Assertions that a mean over paths is within 4 standard errors of its expected value.</summary>
public static class StandardErrors
{
    /// <summary>Returns the mean of a lane over the paths.</summary>
    public static double Mean(this Lane lane) => lane.Span.ToArray().Average();

    /// <summary>Asserts a mean whose standard deviation is known.</summary>
    /// <param name="expected">Expected mean.</param>
    /// <param name="actual">Mean over the paths.</param>
    /// <param name="deviation">Standard deviation of the value on one path.</param>
    /// <param name="paths">Number of paths.</param>
    /// <param name="bias">Additional tolerance for a known bias.</param>
    /// <exception cref="ComponentAssertionException">The means differ by more than the tolerance.</exception>
    public static void AssertMean(double expected, double actual, double deviation, int paths, double bias = 0)
    {
        var error = deviation / Math.Sqrt(paths);
        Require(Math.Abs(actual - expected) <= 4 * error + bias,
            $"The mean is {actual:R}, but {expected:R} was expected. The standard error is {error:R}.");
    }

    /// <summary>
    /// Asserts the mean of a sample, and that its standard error is small enough to detect a difference of a few
    /// percent.
    /// </summary>
    /// <param name="expected">Expected mean.</param>
    /// <param name="sample">One value for each path.</param>
    /// <param name="floor">Additional absolute tolerance.</param>
    /// <exception cref="ComponentAssertionException">The mean differs, or the sample is too small.</exception>
    public static void AssertMean(double expected, double[] sample, double floor = 0)
    {
        var mean = sample.Average();
        var error = Math.Sqrt(sample.Sum(v => (v - mean) * (v - mean))) / sample.Length;
        Require(Math.Abs(mean - expected) <= 4 * error + floor,
            $"The mean is {mean:R}, but {expected:R} was expected. The standard error is {error:R}.");
        Require(expected == 0 || error < 0.02 * Math.Abs(expected),
            $"The standard error {error:R} is too large for a meaningful test. Use more paths.");
    }

    /// <summary>Asserts the mean of an indicator, which is the share of paths on which it is 1.</summary>
    public static void AssertShare(double expected, double actual, int paths, double bias = 0) =>
        AssertMean(expected, actual, Math.Sqrt(expected * (1 - expected)), paths, bias);

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ComponentAssertionException(message);
        }
    }
}
