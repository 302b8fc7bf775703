namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>Formulas for a weighted pool, which keeps the weighted geometric mean of its reserves constant.</summary>
/// <remarks>
/// <para>
/// The base token has the weight w, and the quote token 1 - w. The fee is charged on the input, and gamma = 1 - fee.
/// The power is the weight of the input token divided by that of the output token.
/// </para>
/// <code>
/// spot             = (reserveQuote / (1 - w)) / (reserveBase / w)
/// output           = reserveOut * (1 - (reserveIn / (reserveIn + gamma * input))^power)
/// input            = reserveIn / gamma * ((reserveOut / (reserveOut - output))^(1 / power) - 1)
/// loss rate        = w * (1 - w) * volatility^2 / 2
/// impermanent loss = 1 - ratio^w / (w * ratio + 1 - w)
/// </code>
/// <para>
/// A trade that multiplies the spot price by m multiplies the base reserve by m^(w - 1) and the quote reserve by m^w.
/// Powers are computed with log1p and expm1, so small trades keep full precision.
/// </para>
/// <para>Sources: Martinelli and Mushegian, "Balancer" (2019); Balancer v2 WeightedMath; arbitrage:
/// CFMMRouter.jl @5932e42e (geom_arb), Evans, "Liquidity provider returns in geometric mean markets" (2020).</para>
/// </remarks>
internal static class WeightedPool
{
    /// <summary>
    /// Returns the output for an input of at least 0 that includes the fee. The output is below the reserve. The
    /// reserves must be positive.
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
    /// band [gamma * spot, spot / gamma]. The reserves and the price must be positive.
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
    /// Returns the impermanent loss relative to holding the initial tokens, as a share, after the pool's price is
    /// multiplied by <paramref name="ratio"/> and the market price by <paramref name="marketRatio"/>.
    /// </summary>
    public static Vec ImpermanentLoss(Vec ratio, Vec marketRatio, double weightBase)
    {
        var valueAtSpot = LaneMath.Exp(weightBase * LaneMath.Log(ratio));
        var value = valueAtSpot * (weightBase * marketRatio / ratio + (1 - weightBase));
        return 1 - value / (weightBase * marketRatio + (1 - weightBase));
    }

    /// <summary>Returns the loss versus rebalancing per year, as a share of the pool's value.</summary>
    public static Vec LossRate(Vec volatility, double weightBase) =>
        0.5 * weightBase * (1 - weightBase) * volatility * volatility;
}
