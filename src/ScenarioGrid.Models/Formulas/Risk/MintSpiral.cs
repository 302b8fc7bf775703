namespace ScenarioGrid.Models.Formulas.Risk;

/// <summary>
/// The fall in a token's price when a stablecoin is redeemed for newly minted tokens that are sold immediately.
/// </summary>
/// <remarks>
/// <para>
/// A redemption of X dollars mints tokens at the price that results from selling them. The log price falls by the
/// impact times the share of the supply that is sold. With z = ln(new price / price):
/// </para>
/// <code>
/// minted     = X / new price
/// z          = -impact * minted / supply
/// q          = impact * X / (price * supply)
/// z * exp(z) = -q
/// </code>
/// <para>
/// A lower price means that more tokens are minted and sold per dollar redeemed. Above q = 1/e, no price clears the
/// market. Newton's method, started at 0, descends to the solution without overshooting.
/// </para>
/// <para>
/// Source: derived for this project. The solution z is the principal branch of the Lambert W function at -q (R. M.
/// Corless and others, "On the Lambert W function", Advances in Computational Mathematics 5, 1996).
/// </para>
/// </remarks>
internal static class MintSpiral
{
    /// <summary>Largest q at which the market clears: 1/e.</summary>
    public const double MaxPressure = 0.36787944117144233;

    private const int Iterations = 20;

    /// <summary>Returns the log price change z, in [-1, 0].</summary>
    /// <param name="q">
    /// Impact times the value redeemed, divided by the value of the supply. It is clamped to [0, 1/e].
    /// </param>
    public static Vec LogPriceChange(Vec q)
    {
        var pressure = Vec.Clamp(q, 0, MaxPressure);
        var z = Vec.Zero;
        if (!(pressure > 0).Any)
        {
            return z;
        }

        for (var n = 0; n < Iterations; n++)
        {
            var priceRatio = LaneMath.Exp(z);
            var derivative = Vec.Max(priceRatio * (1 + z), 1e-12);
            z = Vec.Max(z - (z * priceRatio + pressure) / derivative, -1.0);
        }

        return Vec.Min(z, 0);
    }
}
