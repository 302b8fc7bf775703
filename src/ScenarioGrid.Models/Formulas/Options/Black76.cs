using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>The Black-76 formula for undiscounted European options on a forward.</summary>
/// <remarks>Source: F. Black, "The pricing of commodity contracts", Journal of Financial Economics 3
/// (1976).</remarks>
internal static class Black76
{
    /// <summary>Returns the price of an option.</summary>
    /// <remarks>
    /// <code>
    /// d1    = logMoneyness / stdDev + stdDev / 2
    /// price = w * (F * N(w * d1) - K * N(w * (d1 - stdDev)))
    /// </code>
    /// N is the standard normal distribution function. The formula is applied to the out-of-the-money option, and the
    /// in-the-money option follows by put-call parity.
    /// </remarks>
    /// <param name="forward">Forward F.</param>
    /// <param name="strike">Strike K.</param>
    /// <param name="logMoneyness">ln(F / K).</param>
    /// <param name="stdDev">Standard deviation of the log of the price at expiry, positive.</param>
    /// <param name="callPutSign">w: 1 for a call, -1 for a put.</param>
    /// <param name="delta">Receives the forward delta, w * N(w * d1).</param>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static Vec Price(Vec forward, Vec strike, Vec logMoneyness, Vec stdDev, Vec callPutSign, out Vec delta)
    {
        var d1 = logMoneyness / stdDev + 0.5 * stdDev;
        var otmSign = Vec.Select(logMoneyness > 0, -1, 1);
        var d2 = d1 - stdDev;

        // F * density(d1) equals K * density(d2), so both tail probabilities need only one exponential.
        var density = Gaussian.DensityAtZero * LaneMath.Exp(-0.5 * d1 * d1);
        var tail = density * Gaussian.Mills(Vec.Abs(d1));
        var strikeTail = forward * (density * Gaussian.Mills(Vec.Abs(d2)));
        var probability = Vec.Select(otmSign * d1 > 0, 1 - tail, tail);
        var value = otmSign * (forward * probability - Vec.Select(otmSign * d2 > 0, strike - strikeTail, strikeTail));

        // Put-call parity: call - put = F - K, and the two deltas differ by 1.
        var isInTheMoney = otmSign * callPutSign < 0;
        delta = otmSign * probability + Vec.Where(isInTheMoney, callPutSign);
        return Vec.Max(value, 0) + Vec.Where(isInTheMoney, callPutSign * (forward - strike));
    }

    /// <summary>Returns <see cref="Price"/> faster, within 1e-13 of the larger of the forward and the strike.</summary>
    /// <remarks>
    /// The price of an option that is far out of the money is not precise relative to itself, so it suits sums over a
    /// portfolio. Source of the normal tail: J. F. Hart et al., "Computer Approximations" (1968), algorithm 5666.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec PriceForSum(Vec forward, Vec strike, Vec logMoneyness, Vec stdDev, Vec callPutSign)
    {
        // Beyond this distance, a tail is below 1e-88. The bound avoids overflow and slow subnormal numbers.
        const double MaxDistance = 20;

        var d1 = logMoneyness / stdDev + 0.5 * stdDev;
        var d2 = d1 - stdDev;
        var distance1 = Vec.Min(Vec.Abs(d1), MaxDistance);
        var distance2 = Vec.Min(Vec.Abs(d2), MaxDistance);
        var denominator1 = TailDenominator(distance1);
        var denominator2 = TailDenominator(distance2);

        // F * density(d1) equals K * density(d2), so both tails need only one exponential and one division.
        var scale = forward * LaneMath.Exp(-0.5 * distance1 * distance1) / (denominator1 * denominator2);
        var forwardTail = scale * TailNumerator(distance1) * denominator2;
        var strikeTail = scale * TailNumerator(distance2) * denominator1;
        var forwardLeg = Vec.Select(callPutSign * d1 > 0, forward - forwardTail, forwardTail);
        var strikeLeg = Vec.Select(callPutSign * d2 > 0, strike - strikeTail, strikeTail);
        return callPutSign * (forwardLeg - strikeLeg);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec TailNumerator(Vec x)
    {
        var sum = Vec.Fma(3.52624965998911e-2, x, 0.700383064443688);
        sum = Vec.Fma(Vec.Fma(sum, x, 6.37396220353165), x, 33.912866078383);
        sum = Vec.Fma(Vec.Fma(sum, x, 112.079291497871), x, 221.213596169931);
        return Vec.Fma(sum, x, 220.206867912376);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec TailDenominator(Vec x)
    {
        var sum = Vec.Fma(8.83883476483184e-2, x, 1.75566716318264);
        sum = Vec.Fma(Vec.Fma(sum, x, 16.064177579207), x, 86.7807322029461);
        sum = Vec.Fma(Vec.Fma(sum, x, 296.564248779674), x, 637.333633378831);
        return Vec.Fma(Vec.Fma(sum, x, 793.826512519948), x, 440.413735824752);
    }
}
