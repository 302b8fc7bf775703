using System.Runtime.CompilerServices;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>
/// Inverse transform sampling of Poisson and binomial counts. Each count uses exactly one uniform variate.
/// </summary>
public static class Counts
{
    /// <summary>Largest mean for which a count is found by summing probabilities.</summary>
    public const double MaxSummedMean = 128;

    /// <summary>
    /// Returns the Poisson quantile, which is the smallest k with P(X &lt;= k) at least <paramref name="uniform"/>.
    /// </summary>
    /// <param name="mean">Expected count. The result is NaN unless it is finite and non-negative.</param>
    /// <param name="uniform">Uniform variate. The result is NaN unless it is in (0, 1).</param>
    /// <remarks>
    /// <para>
    /// Up to a mean of <see cref="MaxSummedMean"/>, the probabilities are summed from 0 upwards until further terms no
    /// longer change the sum. The sum is accurate to 1e-14, so a variate that close to a step of the distribution
    /// function can fall on the wrong side of it.
    /// </para>
    /// <para>
    /// For larger means, the quantile is the floor of the Cornish-Fisher expansion to order 1/variance with a lattice
    /// correction. It is off by one for about one variate in 10,000.
    /// </para>
    /// <para>
    /// Source: Giles, "Algorithm 955: approximation of the inverse Poisson cumulative distribution function", ACM TOMS
    /// 42 (2016), equation for Q_N2.
    /// </para>
    /// </remarks>
    public static Vec Poisson(Vec mean, Vec uniform)
    {
        var valid = HasQuantile(mean, double.MaxValue, uniform);
        var isSummed = valid & (mean <= MaxSummedMean);
        var k = isSummed.Any
            ? PoissonBySummation(mean, uniform, isSummed, LaneMath.Exp(-Vec.Min(mean, MaxSummedMean)))
            : 0;
        if (!isSummed.All)
        {
            var z = Gaussian.Inverse(uniform);
            var expansion = Vec.Max(Vec.Floor(CornishFisher(mean, mean, 1.0, 1.0, 1.0, z)), 0.0);
            k = Vec.Select(isSummed, k, Vec.Select(valid, expansion, double.NaN));
        }

        return k;
    }

    /// <summary>
    /// Returns two Poisson quantiles, each equal to that of <see cref="Poisson(Vec, Vec)"/>. This takes little longer
    /// than one, because each step of a search mostly waits for the result of the previous step.
    /// </summary>
    public static (Vec One, Vec Other) Poisson(Vec mean, Vec uniform, Vec otherMean, Vec otherUniform)
    {
        if (!(HasQuantile(mean, MaxSummedMean, uniform) & HasQuantile(otherMean, MaxSummedMean, otherUniform)).All)
        {
            return (Poisson(mean, uniform), Poisson(otherMean, otherUniform));
        }

        var pZero = LaneMath.Exp(-mean);
        var otherPZero = Vec.Equal(mean, otherMean).All ? pZero : LaneMath.Exp(-otherMean);
        return PoissonBySummation(mean, uniform, pZero, otherMean, otherUniform, otherPZero);
    }

    /// <inheritdoc cref="Poisson(Vec, Vec)"/>
    public static double Poisson(double mean, double uniform) => Poisson(new Vec(mean), new Vec(uniform))[0];

    /// <summary>
    /// Returns the binomial quantile, which is the smallest k with P(X &lt;= k) at least <paramref name="uniform"/>,
    /// where X is the number of successes in n trials.
    /// </summary>
    /// <param name="n">Number of trials. The result is NaN unless it is an integer from 0 to 2^52.</param>
    /// <param name="p">Success probability of each trial. The result is NaN unless it is in [0, 1].</param>
    /// <param name="uniform">Uniform variate. The result is NaN unless it is in (0, 1).</param>
    /// <remarks>
    /// The search counts successes if p is at most 1/2, and failures otherwise. Up to an expected count of
    /// <see cref="MaxSummedMean"/>, the probabilities are summed from 0 upwards, with an accuracy of 1e-13. Larger
    /// counts use the same expansion as <see cref="Poisson(Vec, Vec)"/>.
    /// </remarks>
    public static Vec Binomial(Vec n, Vec p, Vec uniform)
    {
        const double TwoTo52 = 4503599627370496.0;
        var valid = (n >= 0.0) & (n <= TwoTo52) & Vec.Equal(Vec.Floor(n), n)
            & (p >= 0.0) & (p <= 1.0) & (uniform > 0.0) & (uniform < 1.0);
        var countsFailures = p > 0.5;
        var rarerProbability = Vec.Select(countsFailures, 1.0 - p, p);
        var isSummed = valid & (n * rarerProbability <= MaxSummedMean);
        var k = Vec.Zero;
        if (isSummed.Any)
        {
            k = BinomialBySummation(n, rarerProbability, uniform, countsFailures, isSummed);
        }

        if (!isSummed.All)
        {
            var q = 1.0 - p;
            var variance = n * p * q;
            var skew = q - p;
            var trialVariance = p * q;
            var z = Gaussian.Inverse(uniform);
            var fourthCumulant = 1.0 - 6.0 * trialVariance;
            var fifthCumulant = skew * (1.0 - 12.0 * trialVariance);
            var expansion = Vec.Floor(CornishFisher(n * p, variance, skew, fourthCumulant, fifthCumulant, z));
            k = Vec.Select(isSummed, k, Vec.Select(valid, Vec.Clamp(expansion, 0.0, n), double.NaN));
        }

        return k;
    }

    /// <inheritdoc cref="Binomial(Vec, Vec, Vec)"/>
    public static double Binomial(double n, double p, double uniform) =>
        Binomial(new Vec(n), new Vec(p), new Vec(uniform))[0];

    /// <summary>
    /// Finds a Poisson quantile by sequential search. This method must contain no calls, because the JIT compiler would
    /// then keep the count in memory instead of a register.
    /// </summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec PoissonBySummation(Vec mean, Vec uniform, Mask isSummed, Vec pZero)
    {
        var search = new Search(Vec.Where(isSummed, pZero), uniform, isSummed);
        for (Vec count = 1; search.Unfinished.Any; count += 1)
        {
            search.Add(mean, uniform, count);
        }

        return search.Count;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static (Vec, Vec) PoissonBySummation(
        Vec mean, Vec uniform, Vec pZero, Vec otherMean, Vec otherUniform, Vec otherPZero)
    {
        Search one = new(pZero, uniform, !default(Mask));
        Search other = new(otherPZero, otherUniform, !default(Mask));
        for (Vec count = 1; (one.Unfinished | other.Unfinished).Any; count += 1)
        {
            one.Add(mean, uniform, count);
            other.Add(otherMean, otherUniform, count);
        }

        return (one.Count, other.Count);
    }

    private static Mask HasQuantile(Vec mean, double maxMean, Vec uniform) =>
        (mean >= 0.0) & (mean <= maxMean) & (uniform > 0.0) & (uniform < 1.0);

    private static Vec BinomialBySummation(Vec n, Vec p, Vec uniform, Mask countsFailures, Mask isSummed)
    {
        // The search counts j outcomes of probability p. If these are failures, the result is k = n - j successes,
        // because P(successes <= k) >= uniform exactly when P(failures < n - k) <= 1 - uniform.
        var target = Vec.Select(countsFailures, 1.0 - uniform, uniform);
        var odds = p / (1.0 - p);
        var j = Vec.Zero;
        var term = Vec.Where(isSummed, LaneMath.Exp(n * LaneMath.Log1p(-p)));
        var sum = term;
        var unfinished = isSummed & (j < n) & ((sum < target) | (countsFailures & Vec.Equal(sum, target)));
        var mean = n * p;
        var count = Vec.Zero;
        while (unfinished.Any)
        {
            // All unfinished paths have reached the same count, so they share one counter.
            var remaining = n - count;
            count += 1.0;
            j += unfinished.ToIndicator();
            term *= remaining / count * odds;
            var next = sum + term;
            var below = (next < target) | (countsFailures & Vec.Equal(next, target));
            unfinished &= (count < n) & below & ((count < mean) | (next > sum));
            sum = next;
        }

        return Vec.Select(countsFailures, n - j, j);
    }

    /// <summary>
    /// Returns the quantile of a count plus 1/2 at the normal quantile z. The caller takes the floor.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The third, fourth and fifth cumulants are passed divided by the variance, so all three are 1 for a Poisson
    /// distribution. The count is spread over a unit interval, and Sheppard's correction reduces the variance by 1/12.
    /// </para>
    /// <para>Source: Cornish and Fisher (1938), as given in Abramowitz and Stegun 26.2.49.</para>
    /// </remarks>
    private static Vec CornishFisher(Vec mean, Vec variance, Vec third, Vec fourth, Vec fifth, Vec z)
    {
        var z2 = z * z;
        var stdDev = Vec.Sqrt(variance);
        var constantTerm = third * (z2 - 1.0) / 6.0 + 0.5;
        var firstOrderTerm = z * (fourth * (z2 - 3.0) / 24.0 - third * third * (2.0 * z2 - 5.0) / 36.0 - 1.0 / 24.0);
        var secondOrderTerm = fifth * ((z2 - 6.0) * z2 + 3.0) / 120.0
            - third * fourth * ((z2 - 5.0) * z2 + 2.0) / 24.0
            + third * third * third * ((12.0 * z2 - 53.0) * z2 + 17.0) / 324.0
            + third * (z2 - 1.0) / 72.0;
        return mean + stdDev * z + constantTerm + firstOrderTerm / stdDev + secondOrderTerm / variance;
    }

    /// <summary>
    /// A sequential search that sums Poisson probabilities from P(X = 0) until they reach a uniform variate.
    /// </summary>
    private struct Search(Vec pZero, Vec target, Mask active)
    {
        public Mask Unfinished = active & (pZero < target);
        public Vec Count;
        private Vec _term = pZero;
        private Vec _sum = pZero;

        /// <summary>
        /// Adds the next probability. All unfinished paths have reached the same count, so they share one counter.
        /// </summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(Vec mean, Vec uniform, Vec count)
        {
            Count += Unfinished.ToIndicator();
            _term *= mean / count;
            var next = _sum + _term;
            Unfinished &= (next < uniform) & ((count < mean) | (next > _sum));
            _sum = next;
        }
    }
}
