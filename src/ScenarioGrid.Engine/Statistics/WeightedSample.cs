using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// The weighted per-path values of a measure from importance splitting, in independent groups of paths.
/// </summary>
/// <remarks>
/// <para>
/// Only the groups are independent, not their paths. Below, error is the standard error of the group means, and t is
/// Student's t quantile for the number of groups. The bounds are those for non-negative values.
/// </para>
/// <code>
/// mean       = sum(weight * value) / sum(weight)
/// low        = mean / exp(t * error / mean)
/// allowance  = (highestGroupMean - mean) / groups
/// upperMean  = mean + allowance
/// upperError = sqrt(error^2 + allowance^2)
/// high       = upperMean * exp(t * upperError / upperMean)
/// </code>
/// <para>
/// Estimates of small probabilities are skewed. Most are slightly too low and a few are much too high, as are their
/// standard errors. The interval is therefore computed on a log scale, and its upper bound allows for one more group
/// like the highest, as Fay and Feuer (Statistics in Medicine 16, 1997) do for weighted counts. In experiments with
/// random walks and key theft, its coverage was 95 to 97 % for probabilities down to 1e-8, and 92 % at 1e-10. The usual
/// symmetric interval had a coverage of 80 to 93 %.
/// </para>
/// </remarks>
/// <param name="values">One value per path.</param>
/// <param name="weights">One weight per path.</param>
/// <param name="group">The number of paths per group.</param>
public sealed class WeightedSample(ReadOnlyMemory<double> values, ReadOnlyMemory<double> weights, int group)
{
    private readonly double _t = StudentT.Quantile(Estimate.OneSidedLevel, Math.Max(1, values.Length / group - 1));
    private readonly Lazy<(double[] Values, double[] TailShares)> _sorted = new(() => Sort(values, weights));

    /// <summary>Estimates the weighted mean of a function of the values.</summary>
    /// <param name="function">The function. It must be non-negative unless <paramref name="isSigned"/> is true.</param>
    /// <param name="isSigned">True if the function can be negative.</param>
    public Estimate Mean(Func<double, double> function, bool isSigned = false)
    {
        ArgumentNullException.ThrowIfNull(function);
        var groups = values.Length / group;
        var sums = new double[groups];
        var groupWeights = new double[groups];
        var weightedSum = 0.0;
        var totalWeight = 0.0;
        var paths = 0;
        for (var path = 0; path < values.Length; path++)
        {
            var value = values.Span[path];
            var weight = weights.Span[path];
            if (!double.IsNaN(value))
            {
                sums[path / group] += weight * function(value);
                groupWeights[path / group] += weight;
                paths++;
            }
        }

        for (var g = 0; g < groups; g++)
        {
            weightedSum += sums[g];
            totalWeight += groupWeights[g];
        }

        var mean = weightedSum / totalWeight;
        var squares = 0.0;
        var maxDeviation = 0.0;
        for (var g = 0; g < groups; g++)
        {
            var deviation = (sums[g] - mean * groupWeights[g]) * groups / totalWeight;
            squares += deviation * deviation;
            maxDeviation = Math.Max(maxDeviation, deviation);
        }

        var error = Math.Sqrt(squares / groups / (groups - 1));
        if (!double.IsFinite(error))
        {
            return Estimate.Unbounded(mean, paths);
        }

        if (error == 0)
        {
            return Estimate.Exact(mean, paths);
        }

        var upperMean = mean + maxDeviation / groups;
        var upperError = Math.Sqrt(error * error + maxDeviation * maxDeviation / groups / groups);
        var low = isSigned ? mean - _t * error : mean * LaneMath.Exp(-_t * error / mean);
        var high = isSigned ? upperMean + _t * upperError : upperMean * LaneMath.Exp(_t * upperError / upperMean);
        return new Estimate(mean, low, high, error, paths);
    }

    /// <summary>
    /// Estimates the probability that a value satisfies the predicate. If no path or every path satisfies it, the
    /// interval is the Clopper-Pearson interval for an effective sample size of total weight / largest weight.
    /// </summary>
    public Estimate Probability(Func<double, bool> predicate)
    {
        var estimate = Mean(value => predicate(value) ? 1 : 0);
        if (estimate.StandardError > 0)
        {
            return estimate with { High = Math.Min(estimate.High, 1) };
        }

        var maxWeight = 0.0;
        var totalWeight = 0.0;
        foreach (var weight in weights.Span)
        {
            maxWeight = Math.Max(maxWeight, weight);
            totalWeight = totalWeight + weight;
        }

        var sampleSize = (long)Math.Max(1, totalWeight / maxWeight * estimate.Paths / values.Length);
        var hits = estimate.Value > 0 ? sampleSize : 0;
        var low = Proportion.LowerBound(hits, sampleSize, Estimate.OneSidedLevel);
        var high = Proportion.UpperBound(hits, sampleSize, Estimate.OneSidedLevel);
        return new Estimate(estimate.Value, low, high, (high - low) / (2 * Estimate.Z), estimate.Paths);
    }

    /// <summary>
    /// Estimates the smallest value that is exceeded with at most the given probability. The bounds come from inverting
    /// the relative confidence interval of that probability (after Woodruff, JASA 47, 1952).
    /// </summary>
    public Estimate UpperQuantile(double probability)
    {
        var value = At(probability);
        var tail = Probability(other => other > value);
        var (low, high) = tail.Value > 0
            ? (At(probability * tail.Value / tail.Low), At(probability * tail.Value / tail.High))
            : (At(Math.Max(probability, tail.High)), double.PositiveInfinity);
        low = probability * tail.Value / tail.Low >= 1 ? double.NegativeInfinity : low;
        high = high == _sorted.Value.Values[^1] && value < high ? double.PositiveInfinity : high;
        return new Estimate(value, low, high, high > low ? (high - low) / (2 * Estimate.Z) : 0, tail.Paths);
    }

    /// <summary>
    /// Returns the share of the total weight that one path has, averaged by the paths' contributions to the mean of a
    /// non-negative function. If no path contributes, returns the largest share.
    /// </summary>
    internal double GetTypicalShare(Func<double, double> function)
    {
        var total = 0.0;
        var largest = 0.0;
        var contributions = 0.0;
        var weightedContributions = 0.0;
        for (var path = 0; path < values.Length; path++)
        {
            if (!double.IsNaN(values.Span[path]))
            {
                var weight = weights.Span[path];
                var contribution = weight * function(values.Span[path]);
                total += weight;
                largest = Math.Max(largest, weight);
                contributions += contribution;
                weightedContributions += weight * contribution;
            }
        }

        return (contributions > 0 ? weightedContributions / contributions : largest) / total;
    }

    /// <summary>
    /// Sorts the values and returns, for each one, the share of the total weight that ranks above it.
    /// </summary>
    private static (double[] Values, double[] TailShares) Sort(
        ReadOnlyMemory<double> values, ReadOnlyMemory<double> weights)
    {
        int[] valid = [.. Enumerable.Range(0, values.Length).Where(path => !double.IsNaN(values.Span[path]))];
        var sorted = Array.ConvertAll(valid, path => values.Span[path]);
        var tailWeights = Array.ConvertAll(valid, path => weights.Span[path]);
        Array.Sort(sorted, tailWeights);
        var total = 0.0;
        for (var path = tailWeights.Length - 1; path >= 0; path--)
        {
            var weight = tailWeights[path];
            tailWeights[path] = total;
            total += weight;
        }

        return (sorted, Array.ConvertAll(tailWeights, weight => weight / total));
    }

    private double At(double probability) =>
        _sorted.Value.Values[Array.FindIndex(_sorted.Value.TailShares, share => share <= probability)];
}
