namespace ScenarioGrid.Engine.Statistics;

/// <summary>The paths with the highest score among many, for two-phase stratified sampling of a tail.</summary>
/// <remarks>
/// <para>
/// All s paths of the stratum are simulated, and each has the weight 1 / N of a screened path. The m ordinary paths
/// outside it share the remaining weight (Cochran, "Sampling Techniques", 1977, 12.2). The weights are valid for any
/// score. A poor score only wastes the extra paths.
/// </para>
/// <code>
/// weight = 1 / N inside, (1 - s / N) / m outside
/// q      = smallest value with at most the weight a above it
/// ES     = q + sum(weight * max(0, value - q)) / a
/// </code>
/// </remarks>
public sealed class TailStratum
{
    /// <summary>The tolerance with which a sum of weights counts as equal to the tail share.</summary>
    private const double Rounding = 1e-12;

    private readonly int _screenedPaths;

    /// <param name="scores">The score of each screened path. The first ones are the ordinary paths.</param>
    /// <param name="size">The number of paths to select.</param>
    public TailStratum(double[] scores, int size)
    {
        _screenedPaths = scores.Length;
        Paths = [.. Enumerable.Range(0, scores.Length).OrderByDescending(path => scores[path]).Take(size).Order()];
    }

    /// <summary>The numbers of the selected paths, in ascending order.</summary>
    public int[] Paths { get; }

    /// <summary>Estimates an expected shortfall. It has no interval if too few paths still determine it.</summary>
    /// <param name="tailShare">The share of the tail, below 1.</param>
    /// <param name="ordinary">The finite values of the first paths. They are fewer than the screened ones.</param>
    /// <param name="selected">The finite values of the <see cref="Paths"/>.</param>
    /// <returns>The estimate, which counts only the ordinary paths, and its batch residuals.</returns>
    public (Estimate Estimate, float[] Residuals) EstimateShortfall(
        double tailShare, double[] ordinary, double[] selected)
    {
        int[] outside = [.. Enumerable.Range(0, ordinary.Length).Except(Paths)];
        var outsideWeight = (1 - (double)Paths.Length / _screenedPaths) / outside.Length;
        var sample = Paths.Zip(selected, (path, value) => new WeightedPath(path, value, 1.0 / _screenedPaths))
            .Concat(outside.Select(path => new WeightedPath(path, ordinary[path], outsideWeight)))
            .OrderByDescending(path => path.Value)
            .ToList();
        var quantile = FindQuantile(sample, tailShare);

        var value = quantile;
        var tail = default(SkewedTail);
        var batches = new double[BatchResiduals.BatchCount];
        foreach (var path in sample.TakeWhile(path => path.Value > quantile))
        {
            var amount = path.Weight * (path.Value - quantile) / tailShare;
            value += amount;
            tail.Add(amount);
            batches[path.Number % batches.Length] += amount;
        }

        // The upper bound allows for an ordinary path with the highest value, which the score would have missed.
        var missed = outsideWeight * (sample[0].Value - quantile) / tailShare;
        var low = value - Estimate.Z * tail.Norm;
        var high = value + missed + Estimate.Z * Math.Sqrt(tail.Norm * tail.Norm + missed * missed);
        var estimate = new Estimate(value, Math.Max(low, sample[^1].Value), high, tail.Norm, ordinary.Length);
        var isSupported = value > sample[^1].Value && tail.Supports(value);
        return (isSupported ? estimate : estimate.WithoutInterval(), BatchResiduals.Scale(batches, tail.Norm));
    }

    private static double FindQuantile(List<WeightedPath> descending, double tailShare)
    {
        var index = 0;
        for (var above = descending[0].Weight; above <= tailShare + Rounding; above += descending[index].Weight)
        {
            index++;
        }

        return descending[index].Value;
    }

    private readonly record struct WeightedPath(int Number, double Value, double Weight);
}
