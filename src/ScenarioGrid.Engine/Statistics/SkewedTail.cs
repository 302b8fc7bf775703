namespace ScenarioGrid.Engine.Statistics;

/// <summary>The amounts by which the paths on one side of an estimate move it.</summary>
/// <remarks>
/// Student's interval fails if a few paths make up a tail. A sample that lacks the rarer values then has both a low
/// estimate and a low standard error. The constants come from simulations with exponential, lognormal, Pareto and rare
/// losses, in which they gave a coverage of at least 90 %.
/// </remarks>
internal struct SkewedTail
{
    /// <summary>The effective number of paths from which a tail supports an interval.</summary>
    private const double MinEffectivePaths = 5;

    /// <summary>The share of an estimate below which the standard error of a tail is immaterial.</summary>
    private const double ImmaterialShare = 0.01;

    /// <summary>The number of further paths like the most extreme one for which a bound allows.</summary>
    private const double FurtherPaths = 3;

    /// <summary>The number of standard deviations within which the most extreme path needs no allowance.</summary>
    private const double OrdinaryDeviations = 2.5;

    private double _sum;
    private double _squares;
    private double _largest;

    /// <summary>Adds the amount by which one path moves the estimate. It is at least 0.</summary>
    public void Add(double amount)
    {
        _sum += amount;
        _squares += amount * amount;
        _largest = Math.Max(_largest, amount);
    }

    /// <summary>The root of the sum of the squared amounts. It is the standard error if the tail is rare.</summary>
    public readonly double Norm => Math.Sqrt(_squares);

    /// <summary>Returns true if enough paths make up the tail (Kish's effective number), or it hardly matters.
    /// </summary>
    /// <param name="estimate">The value of the estimate.</param>
    /// <param name="enoughPaths">The required effective number. At most 5 are ever required.</param>
    public readonly bool Supports(double estimate, double enoughPaths = MinEffectivePaths) =>
        _sum * _sum >= Math.Min(enoughPaths, MinEffectivePaths) * _squares
        || Norm <= ImmaterialShare * Math.Abs(estimate);

    /// <summary>Returns the distance from an estimate to its bound on the side of this tail.</summary>
    /// <param name="symmetric">The estimate with Student's interval.</param>
    public readonly double GetHalfWidth(Estimate symmetric)
    {
        var error = symmetric.StandardError;
        var halfWidth = symmetric.High - symmetric.Value;
        var deviationOfOnePath = error / Math.Sqrt(symmetric.Paths);
        var shift = FurtherPaths * (_largest - OrdinaryDeviations * deviationOfOnePath);
        return shift > 0 && error > 0
            ? shift + halfWidth / error * Math.Sqrt(error * error + shift * shift)
            : halfWidth;
    }
}
