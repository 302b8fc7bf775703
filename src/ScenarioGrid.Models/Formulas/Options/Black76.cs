namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>European options on a forward, undiscounted.</summary>
/// <remarks>Source: F. Black, "The pricing of commodity contracts", Journal of Financial Economics 3
/// (1976).</remarks>
public static class Black76
{
    /// <summary>w (F N(w d1) - K N(w d2)), the side out of the money by this formula and the other by parity.</summary>
    /// <param name="forward">Forward F.</param>
    /// <param name="strike">Strike K.</param>
    /// <param name="log">ln(F / K).</param>
    /// <param name="deviation">Standard deviation of the log of the price at expiry, positive.</param>
    /// <param name="sign">w: 1 for a call, -1 for a put.</param>
    /// <param name="delta">Forwards that hedge it, w N(w d1).</param>
    public static Vec Price(Vec forward, Vec strike, Vec log, Vec deviation, Vec sign, out Vec delta)
    {
        var d = log / deviation + 0.5 * deviation;
        var side = Vec.Select(log > 0, -1, 1);
        var share = Gaussian.Cdf(side * d);
        var value = side * (forward * share - strike * Gaussian.Cdf(side * (d - deviation)));

        // Calls less puts are F - K, and their deltas 1 apart.
        var isOther = side * sign < 0;
        delta = side * share + Vec.Where(isOther, sign);
        return Vec.Max(value, 0) + Vec.Where(isOther, sign * (forward - strike));
    }
}
