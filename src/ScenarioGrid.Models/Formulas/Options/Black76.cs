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
}
