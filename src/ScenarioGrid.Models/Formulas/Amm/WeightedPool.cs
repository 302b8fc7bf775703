namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// Formulas for a weighted (geometric mean) pool with reserves B and weights w that sum to 1. The fee phi is charged on
/// the input, and g = 1 - phi.
/// </summary>
/// <remarks>
/// <code>
/// invariant = product of B^w
/// out(a)  = B_o (1 - (B_i / (B_i + g a))^(w_i/w_o))         in(o) = B_i/g ((B_o / (B_o - o))^(w_o/w_i) - 1)
/// spot of i in o = (B_o/w_o) / (B_i/w_i)
/// along the curve, when the price of the base is multiplied by m:   base x m^(w - 1),   quote y m^w
/// loss versus rebalancing = w (1 - w) sigma^2 / 2 of the value per year
/// impermanent loss at price ratio r = r^w / (w r + 1 - w) - 1
/// </code>
/// <para>
/// Without an index, w is the weight of the base. Powers are computed with log1p and expm1, so small trades keep full
/// precision.
/// </para>
/// <para>Sources: Martinelli and Mushegian, "Balancer" (2019); Balancer v2 WeightedMath; arbitrage:
/// CFMMRouter.jl @5932e42e (geom_arb), Evans, "Liquidity provider returns in geometric mean markets" (2020).</para>
/// </remarks>
internal static class WeightedPool
{
    /// <summary>
    /// Returns the output for an input of at least 0 that includes the fee. The output is below the reserve. The
    /// reserves must be positive, and the power is w_i/w_o.
    /// </summary>
    public static Vec AmountOut(Vec input, Vec reserveIn, Vec reserveOut, double power, Vec gamma) =>
        -reserveOut * LaneMath.Expm1(-power * LaneMath.Log1p(gamma * input / reserveIn));

    /// <summary>
    /// Returns the input, including the fee, needed for an output below <paramref name="reserveOut"/>.
    /// </summary>
    public static Vec AmountIn(Vec output, Vec reserveIn, Vec reserveOut, double power, Vec gamma) =>
        reserveIn / gamma * LaneMath.Expm1(-(1 / power) * LaneMath.Log1p(-output / reserveOut));

    /// <summary>Returns the price of the base before fees.</summary>
    public static Vec Spot(Vec reserveBase, Vec reserveQuote, double weightBase) =>
        reserveQuote / reserveBase * (weightBase / (1 - weightBase));

    /// <summary>
    /// Computes the profit-maximising arbitrage trade against a fair price. The trade is zero inside the no-arbitrage
    /// band [g spot, spot/g]. The reserves and the price must be positive.
    /// </summary>
    public static Arbitrage ArbitrageTo(Vec reserveBase, Vec reserveQuote, double weightBase, Vec gamma, Vec fair)
    {
        var move = fair / Spot(reserveBase, reserveQuote, weightBase);
        var isUp = move > 1;
        var target = Vec.Select(isUp, Vec.Max(gamma * move, 1), Vec.Min(move / gamma, 1));
        var log = LaneMath.Log(target);
        var quoteChange = reserveQuote * LaneMath.Expm1(weightBase * log);
        var baseChange = reserveBase * LaneMath.Expm1((weightBase - 1) * log);
        var quoteIn = Vec.Where(isUp, quoteChange / gamma);
        var baseOut = Vec.Where(isUp, -baseChange);
        var baseIn = Vec.Where(!isUp, baseChange / gamma);
        var quoteOut = Vec.Where(!isUp, -quoteChange);
        return Arbitrage.Create(fair, quoteIn, baseOut, baseIn, quoteOut);
    }

    /// <summary>
    /// Returns the impermanent loss relative to holding the initial tokens, as a negative share, after the price is
    /// multiplied by <paramref name="ratio"/>.
    /// </summary>
    public static Vec ImpermanentLoss(Vec ratio, double weightBase) =>
        LaneMath.Exp(weightBase * LaneMath.Log(ratio)) / (weightBase * ratio + (1 - weightBase)) - 1;

    /// <summary>Returns the loss versus rebalancing per year, as a share of the pool's value.</summary>
    public static Vec LossRate(Vec volatility, double weightBase) =>
        0.5 * weightBase * (1 - weightBase) * volatility * volatility;
}
