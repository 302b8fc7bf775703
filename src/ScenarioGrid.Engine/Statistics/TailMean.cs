using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>The mean of the highest share of the paths, with a bound that allows for an unobserved loss.</summary>
/// <remarks>
/// <para>
/// The bound adapts the gamma interval of Fay and Feuer (Statistics in Medicine 16, 1997). It adds one path that loses
/// the exposure E to the n paths of the sample. The tail share a is 1 for the mean.
/// </para>
/// <code>
/// q    = sample quantile at 1 - a      y = max(0, value - q)      w = max(E, largest value) - q
/// T    = sum(y) + w                    V = n * variance(y) + w^2
/// high = q + GammaQuantile(0.975, shape T^2 / V, scale V / T) / (n * a)
/// </code>
/// <para>
/// On a side without an exposure, the bound allows for more paths like the most extreme one (<see cref="SkewedTail"/>).
/// </para>
/// <para>The estimate and its standard error do not change, and so neither do comparisons between cells.</para>
/// </remarks>
/// <param name="name">The name of the statistic.</param>
/// <param name="tail">The tail share.</param>
public abstract class TailMean(string name, double tail) : Statistic(name)
{
    /// <summary>The upper bound on the expected count of an event that was not observed, -ln(0.025).</summary>
    private const double UnobservedCount = 3.6888794541139363;

    /// <summary>
    /// A bound on the factor by which the <see cref="GetAllowance"/> grows at <see cref="Estimate.RepeatedTestLevel"/>.
    /// </summary>
    /// <remarks>The exact factor is 1.74 without any loss, and about 1.83 with some.</remarks>
    private const double AllowanceWideningFactor = 1.85;

    /// <summary>The shape above which the Wilson-Hilferty approximation of a gamma quantile is used.</summary>
    internal const double LargeShape = 1000;

    /// <summary>The relative distance from a computed root beyond which rounding cannot change a comparison.</summary>
    private const double RootTolerance = 1e-11;

    private static readonly double QuantileOfShapeOne = BisectQuantile(1);

    /// <summary>The share of the paths that is averaged.</summary>
    public override double TailShare => tail;

    public override decimal? Percentile => null;

    public override LimitTest LimitTest => LimitTest.UnobservedLoss;

    public override bool IsComparableWithPaths => true;

    public override UnitInfo GetUnit(UnitInfo measureUnit) => measureUnit;

    public override (double Lowest, double Highest) GetBounds(double lowest, double highest) => (lowest, highest);

    /// <summary>Returns the distance by which a bound lies beyond that of a normal interval.</summary>
    /// <remarks>It falls in proportion to the number of paths, whereas the rest falls with its square root.</remarks>
    public static double GetAllowance(Estimate estimate, double bound)
    {
        var allowance = Math.Abs(bound - estimate.Value) - Estimate.Z * estimate.StandardError;
        return allowance > 0 ? allowance : 0;
    }

    /// <summary>Returns an estimate with the wider interval that one of several tests of a limit must use.</summary>
    public static Estimate WidenForRepeatedTest(Estimate estimate)
    {
        const double Extra = AllowanceWideningFactor - Estimate.InterimWideningFactor;
        var widened = estimate.WidenForRepeatedTest();
        return widened with
        {
            Low = widened.Low - Extra * GetAllowance(estimate, estimate.Low),
            High = widened.High + Extra * GetAllowance(estimate, estimate.High),
        };
    }

    /// <summary>Returns the number of paths that a limit needs if none of them has a loss.</summary>
    /// <param name="tailShare">The share of the paths that is averaged.</param>
    /// <param name="exposure">The distance from the best value to the worst.</param>
    /// <param name="headroom">The distance from the best value to the limit.</param>
    internal static double GetFewestPaths(double tailShare, double exposure, double headroom) =>
        headroom > 0 ? Math.Ceiling(UnobservedCount * exposure / (tailShare * headroom)) : double.PositiveInfinity;

    internal override Estimate WidenForInterimTest(Estimate estimate, Sample sample) =>
        WidenForRepeatedTest(estimate).ClampTo(sample);

    internal override bool HasEnoughPaths(Sample sample, Estimate estimate)
    {
        if (TailShare < 1)
        {
            return double.IsFinite(estimate.StandardError) && MeasureTail(sample, sign: 1).Supports(estimate.Value);
        }

        // Each side of a normal sample has about a third of its paths, so a small one cannot have the usual number.
        var enough = Math.Max(2, sample.Paths / 8.0);
        return MeasureTail(sample, sign: 1).Supports(estimate.Value, enough)
            && MeasureTail(sample, sign: -1).Supports(estimate.Value, enough);
    }

    private protected override Estimate AllowForUnobservedPaths(Estimate estimate, Sample sample)
    {
        if (!sample.IsFinite)
        {
            // One infinite path makes the mean of every upper tail infinite, whatever the other paths are.
            var isInfinite = double.IsPositiveInfinity(estimate.Value);
            return isInfinite ? Estimate.Exact(estimate.Value, sample.Paths) : estimate.ClampTo(sample);
        }

        var extended = estimate with { High = ComputeHighBound(sample, 1, sample.Highest, estimate) };

        // An unobserved low value does not affect the upper tail.
        if (TailShare == 1)
        {
            var negated = estimate with { Value = -estimate.Value, Low = -estimate.High, High = -estimate.Low };
            extended = extended with { Low = -ComputeHighBound(sample, -1, sample.Lowest?.Negate(), negated) + 0.0 };
        }

        return extended.ClampTo(sample);
    }

    /// <summary>Returns the upper bound for the measure times a sign, from its approximate interval.</summary>
    private double ComputeHighBound(Sample sample, int sign, WorstPath? worst, Estimate approximate)
    {
        if (worst is { } path)
        {
            return ComputeBound(sample, sign, path, approximate.High);
        }

        return double.IsFinite(approximate.High)
            ? Math.Max(approximate.High, approximate.Value + MeasureTail(sample, sign).GetHalfWidth(approximate))
            : approximate.High;
    }

    /// <summary>Measures the paths above the quantile, or those on one side of the median for the mean.</summary>
    private SkewedTail MeasureTail(Sample sample, int sign)
    {
        var origin = sample.Quantile(TailShare < 1 ? 1 - TailShare : 0.5);
        var weight = 1 / (sample.Paths * TailShare);
        var values = sample.Sorted;
        var paths = default(SkewedTail);
        for (var i = sign > 0 ? values.Length - 1 : 0; sign * (values[i] - origin) > 0; i -= sign)
        {
            paths.Add(weight * sign * (values[i] - origin));
        }

        return paths;
    }

    /// <summary>Returns the same bound for a measure with an exposure.</summary>
    private double ComputeBound(Sample sample, int sign, WorstPath worst, double approximateBound)
    {
        if (double.IsInfinity(worst.Value))
        {
            return double.PositiveInfinity;
        }

        var (origin, largest) = sign > 0 ? (sample.Min, sample.Max) : (-sample.Max, -sample.Min);
        if (TailShare < 1)
        {
            origin = sample.Quantile(1 - TailShare);
        }

        double GetExcess(double value) => Math.Max(0, sign * value - origin);
        var extreme = Math.Max(worst.GetValue(origin), largest);
        var bound = origin + BoundTotal(sample, GetExcess, extreme - origin) / (sample.Paths * TailShare);
        return Math.Min(Math.Max(bound, approximateBound), worst.GetCeiling(largest));
    }

    /// <summary>Returns the upper bound on the expected sum of the excesses.</summary>
    private static double BoundTotal(Sample sample, Func<double, double> getExcess, double unobserved)
    {
        if (unobserved == 0)
        {
            return 0;
        }

        // The excesses are in units of the unobserved one, so the shape is at least 1.
        var sum = 0.0;
        var squares = 0.0;
        foreach (var value in sample.Sorted)
        {
            var excess = getExcess(value) / unobserved;
            sum += excess;
            squares += excess * excess;
        }

        var total = sum + 1;
        var variance = Math.Max(0, squares - sum * sum / sample.Paths) + 1;
        return unobserved * GetGammaQuantile(total * total / variance) * variance / total;
    }

    /// <summary>Returns the quantile at 0.975 of a gamma distribution of scale 1 and a shape of at least 1.</summary>
    /// <remarks>A sample without any excess has the shape 1.</remarks>
    internal static double GetGammaQuantile(double shape) => shape == 1 ? QuantileOfShapeOne : BisectQuantile(shape);

    private static double BisectQuantile(double shape)
    {
        const int Bisections = 32;
        var root = 1 - 1 / (9 * shape) + Estimate.Z / (3 * Math.Sqrt(shape));
        var approximation = shape * root * root * root;
        if (shape > LargeShape)
        {
            return approximation;
        }

        var low = 0.99 * approximation;
        var high = 1.01 * approximation;

        // The bisection defines the bits of the result. Its steps far from the root need no evaluation.
        var near = FindRoot(shape, approximation);
        for (var step = 0; step < Bisections; step++)
        {
            var middle = (low + high) / 2;
            var isBelow = Math.Abs(middle - near) > RootTolerance * middle
                ? middle < near
                : IncompleteGamma.Lower(shape, middle) < Estimate.OneSidedLevel;
            (low, high) = isBelow ? (middle, high) : (low, middle);
        }

        return high;
    }

    /// <summary>Returns the same quantile by the secant method, or NaN if that does not converge.</summary>
    private static double FindRoot(double shape, double start)
    {
        const int MaxSteps = 8;
        var last = 1.002 * start;
        var lastError = IncompleteGamma.Lower(shape, last) - Estimate.OneSidedLevel;
        var next = start;
        for (var step = 0; step < MaxSteps; step++)
        {
            var error = IncompleteGamma.Lower(shape, next) - Estimate.OneSidedLevel;
            var change = error * (next - last) / (error - lastError);
            last = next;
            lastError = error;
            next -= change;
            if (Math.Abs(change) <= RootTolerance * next)
            {
                return next;
            }
        }

        return double.NaN;
    }
}
