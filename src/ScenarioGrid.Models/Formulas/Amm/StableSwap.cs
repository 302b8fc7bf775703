namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// The StableSwap invariant for n coins with a par value of 1. The price is nearly flat around equal balances and
/// becomes steep as one coin runs out.
/// </summary>
/// <remarks>
/// <para>
/// The pool has the balances x[i], with the sum S and the product P. The invariant D is the total balance that the pool
/// would have if all balances were equal. The amplification Ann is Curve's parameter A times n, and a higher value
/// flattens the curve.
/// </para>
/// <code>
/// D_P                       = D^(n+1) / (n^n * P)
/// Ann * S + D               = Ann * D + D_P
/// next D in Newton's method = (Ann * S + n * D_P) * D / ((Ann - 1) * D + (n + 1) * D_P)
/// price of coin i in coin j = (Ann + D_P / x[i]) / (Ann + D_P / x[j])
/// </code>
/// <para>
/// Prices are before fees. Given D, and the sum S' and product P' of all other balances, one balance y solves:
/// </para>
/// <code>
/// y^2 + (S' + D / Ann - D) * y = D^(n+1) / (n^n * P' * Ann)
/// </code>
/// <para>
/// As in Curve's contracts, A is the white paper's coefficient times n^(n-1). The contract solves the quadratic for y
/// by Newton's method, and the closed form used here gives the same result. The iteration for D is above the root after
/// at most one step and then converges from above. If it has not converged after <see cref="MaxIterations"/> steps, the
/// result is NaN.
/// </para>
/// <para>Source: Egorov, "StableSwap" (2019); curve-contract @574f4402, tests/simulation.py.</para>
/// </remarks>
internal static class StableSwap
{
    /// <summary>
    /// Maximum number of steps of any iteration. A dozen suffice while no coin exceeds 99.9 % of the pool.
    /// </summary>
    public const int MaxIterations = 100;

    /// <summary>
    /// Relative step size at which an iteration stops. The next Newton step would be of the order of its square.
    /// </summary>
    internal const double Tolerance = 1e-8;

    /// <summary>Lower limit of prices. Below it, there is effectively nothing left to trade.</summary>
    internal const double MinPrice = 1e-12;

    /// <summary>Upper limit of prices. Above it, there is effectively nothing left to trade.</summary>
    internal const double MaxPrice = 1e12;

    /// <summary>Returns the positive root y of y^2 + b * y = c.</summary>
    public static Vec PositiveRoot(Vec b, Vec c)
    {
        var root = Vec.Sqrt(b * b + 4 * c);
        return Vec.Select(b > 0, 2 * c / (root + b), 0.5 * (root - b));
    }

    /// <summary>
    /// Returns the smaller root x of x^2 - sum * x + product = 0, with full precision even when it is tiny.
    /// </summary>
    public static Vec SmallRoot(Vec sum, Vec product) =>
        2 * product / (sum + Vec.Sqrt(Vec.Max(sum * sum - 4 * product, 0)));
}
