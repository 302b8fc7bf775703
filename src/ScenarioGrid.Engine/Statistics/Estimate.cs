using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>A statistic of one measure in one cell, with its 95 % two-sided confidence interval.</summary>
/// <param name="Value">
/// The point estimate, in the unit of the measure (a probability for <c>prob</c>). It is NaN if there is no data.
/// </param>
/// <param name="Low">Lower confidence bound; -infinity when the paths do not bound it.</param>
/// <param name="High">Upper confidence bound; +infinity when the paths do not bound it.</param>
/// <param name="StandardError">Standard error, at least 0; +infinity when the paths do not determine it.</param>
/// <param name="Paths">Number of paths behind the estimate; 0 for <see cref="NoData"/>.</param>
public readonly record struct Estimate(double Value, double Low, double High, double StandardError, int Paths)
{
    /// <summary>Probability that the interval covers the true value.</summary>
    public const double Confidence = 0.95;

    /// <summary>One-sided confidence level of each bound (0.975).</summary>
    public const double OneSidedLevel = (1 + Confidence) / 2;

    /// <summary>The normal quantile at 0.975: half the width of a normal 95 % interval, in standard errors.</summary>
    internal const double Z = 1.959963984540054;

    /// <summary>The one-sided level of a normal interval after <see cref="WidenForRepeatedTest"/>.</summary>
    internal const double RepeatedTestLevel = 0.99836;

    /// <summary>Factor by which a confidence interval is widened when a limit is tested repeatedly.</summary>
    /// <remarks>It gives the Haybittle-Peto boundary of about 3 standard errors.</remarks>
    internal const double InterimWideningFactor = 1.5;

    private static readonly FunctionCache<double, double> CriticalValues =
        new(degreesOfFreedom => StudentT.Quantile(OneSidedLevel, degreesOfFreedom));

    /// <summary>The estimate for a measure whose event did not occur on any path.</summary>
    public static Estimate NoData { get; } = Unbounded(double.NaN, 0);

    /// <summary>True if at least one path has a value.</summary>
    public bool HasData => Paths > 0;

    /// <summary>False if the paths bound the value on neither side.</summary>
    public bool HasInterval => !double.IsNegativeInfinity(Low) || !double.IsPositiveInfinity(High);

    /// <summary>Creates an estimate without sampling error.</summary>
    public static Estimate Exact(double value, int paths) => new(value, value, value, 0, paths);

    /// <summary>Creates a point estimate with an infinite confidence interval.</summary>
    public static Estimate Unbounded(double value, int paths) =>
        new(value, double.NegativeInfinity, double.PositiveInfinity, double.PositiveInfinity, paths);

    /// <summary>Returns the largest number of paths behind any of the estimates, or 0 if there is none.</summary>
    public static int CountPaths(IEnumerable<Estimate> estimates) =>
        estimates.Select(estimate => estimate.Paths).DefaultIfEmpty().Max();

    /// <summary>Returns the estimate with the wider interval that one of several tests of a limit must use.</summary>
    public Estimate WidenForRepeatedTest() => !double.IsFinite(Value) ? this : this with
    {
        Low = Value - InterimWideningFactor * (Value - Low),
        High = Value + InterimWideningFactor * (High - Value),
    };

    /// <summary>Returns the estimate with the Bonferroni interval for the best of several alternatives.</summary>
    /// <remarks>The interval is scaled as if the estimate were normally distributed.</remarks>
    public Estimate WidenForSelection(long alternatives)
    {
        var factor = -Gaussian.Inverse(Vec.Zero + (1 - OneSidedLevel) / alternatives)[0] / Z;
        return double.IsFinite(Value)
            ? this with { Low = Value - factor * (Value - Low), High = Value + factor * (High - Value) }
            : this;
    }

    /// <summary>Returns the estimate with no bounds. Its standard error still describes the values that occurred.
    /// </summary>
    internal Estimate WithoutInterval() => this with { Low = double.NegativeInfinity, High = double.PositiveInfinity };

    /// <summary>Clamps the confidence interval to the bounds of the measure.</summary>
    internal Estimate ClampTo(Sample sample) => this with
    {
        Low = Math.Max(Low, Math.Min(sample.LowerBound, Value)),
        High = Math.Min(High, Math.Max(sample.UpperBound, Value)),
    };

    /// <summary>Creates the interval value ± t * error, using Student's t with the given degrees of freedom.</summary>
    public static Estimate Symmetric(double value, double error, double degreesOfFreedom, int paths)
    {
        // With zero standard error the interval has zero width, however large t is.
        var halfWidth = error > 0 ? CriticalValues.Get(degreesOfFreedom) * error : 0;
        return new Estimate(value, value - halfWidth, value + halfWidth, error, paths);
    }
}
