using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The ratio of two totals over events, with a standard error that treats each event as a cluster.</summary>
/// <remarks>
/// <para>
/// The accounts of one event share its prices and its congestion, so only whole events count as independent. For n
/// events with numerators y and denominators x:
/// </para>
/// <code>
/// ratio         = sum(y) / sum(x)
/// standardError = sqrt(n / (n - 1) * sum((y - ratio * x)^2)) / sum(x)
/// </code>
/// <para>
/// The interval uses Student's t with n - 1 degrees of freedom. Events in which both totals are 0 are not counted.
/// </para>
/// <para>Source: W. Cochran, "Sampling Techniques", third edition (1977), sections 3.12 and 6.4.</para>
/// </remarks>
internal static class RatioEstimator
{
    /// <summary>Estimates the ratio. The estimate has no data if the denominators add up to 0.</summary>
    public static Estimate Compute(IEnumerable<(double Numerator, double Denominator)> events)
    {
        var totals = events.Where(pair => pair.Numerator != 0 || pair.Denominator != 0).ToList();
        var denominator = totals.Sum(pair => pair.Denominator);
        if (denominator <= 0)
        {
            return Estimate.NoData;
        }

        var n = totals.Count;
        var ratio = totals.Sum(pair => pair.Numerator) / denominator;
        var squares = totals.Select(pair => pair.Numerator - ratio * pair.Denominator).Sum(error => error * error);
        return n == 1
            ? Estimate.Unbounded(ratio, n)
            : Estimate.Symmetric(ratio, Math.Sqrt(squares * n / (n - 1)) / denominator, n - 1, n);
    }

    /// <summary>Makes the interval of a positive ratio symmetric in its logarithm, so that it stays above 0.</summary>
    public static Estimate WithLogInterval(this Estimate ratio)
    {
        if (ratio.Value <= 0 || !double.IsFinite(ratio.High))
        {
            return ratio with { Low = 0 };
        }

        var factor = LaneMath.Exp((ratio.High - ratio.Value) / ratio.Value);
        return ratio with { Low = ratio.Value / factor, High = ratio.Value * factor };
    }

    /// <summary>Returns the estimate of 1 minus a quantity.</summary>
    public static Estimate Complement(this Estimate estimate) =>
        estimate with { Value = 1 - estimate.Value, Low = 1 - estimate.High, High = 1 - estimate.Low };

    /// <summary>Limits an estimate and its interval to the range from 0 to 1.</summary>
    public static Estimate ClampToShare(this Estimate estimate) => estimate with
    {
        Value = Math.Clamp(estimate.Value, 0, 1),
        Low = Math.Clamp(estimate.Low, 0, 1),
        High = Math.Clamp(estimate.High, 0, 1),
    };
}
