namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>Formulas for a constant-product pool, which keeps the product of its two reserves constant.</summary>
/// <remarks>
/// <para>
/// The pool holds a base token and a quote token, and prices are in quote per base. The fee is charged on the input,
/// and gamma = 1 - fee. Depth is the quote amount that moves the spot price by a given fraction.
/// </para>
/// <code>
/// spot             = reserveQuote / reserveBase
/// output           = gamma * input * reserveOut / (reserveIn + gamma * input)
/// input            = reserveIn * output / (gamma * (reserveOut - output))
/// buy depth        = reserveQuote * (sqrt(1 + move) - 1)
/// sell depth       = reserveQuote * (1 - sqrt(1 - move))
/// impermanent loss = 1 - 2 * sqrt(ratio) / (1 + ratio)
/// </code>
/// <para>
/// An arbitrageur buys base if the fair price is above spot / gamma, and sells it if the fair price is below gamma *
/// spot.
/// </para>
/// <para>The fee stays in the pool, as in Uniswap v2.</para>
/// <para>Sources: Uniswap v2-core (getAmountOut, getAmountIn), v2-periphery (computeProfitMaximizingTrade).</para>
/// </remarks>
internal static class ConstantProduct
{
    /// <summary>Default relative price move at which depth is measured: 100 bps.</summary>
    public const double DepthMove = 0.01;

    /// <summary>
    /// Returns the output of a swap, which is at least 0 and below <paramref name="reserveOut"/>. Each amount is in the
    /// units of its reserve.
    /// </summary>
    public static Vec AmountOut(Vec input, Vec reserveIn, Vec reserveOut, Vec gamma)
    {
        var net = gamma * input;
        return net * reserveOut / (reserveIn + net);
    }

    /// <summary>Returns the input needed for an output below <paramref name="reserveOut"/>.</summary>
    public static Vec AmountIn(Vec output, Vec reserveIn, Vec reserveOut, Vec gamma) =>
        reserveIn * output / (gamma * (reserveOut - output));

    /// <summary>
    /// Returns the quote amount, before fees, that buyers must spend to raise the spot price by the fraction
    /// <paramref name="move"/>.
    /// </summary>
    public static double BuyDepth(double reserveQuote, double move = DepthMove) =>
        reserveQuote * (Math.Sqrt(1 + move) - 1);

    /// <summary>
    /// Returns the quote amount that sellers receive while lowering the spot price by the fraction
    /// <paramref name="move"/>, which is in [0, 1].
    /// </summary>
    public static double SellDepth(double reserveQuote, double move = DepthMove) =>
        reserveQuote * (1 - Math.Sqrt(1 - move));

    /// <summary>
    /// Returns the input that multiplies the ratio of input reserve to output reserve by <paramref name="multiple"/>.
    /// </summary>
    /// <remarks>
    /// Let R be the input reserve, g be gamma and m the multiple. Because the fee stays in the pool, the input d solves
    /// (R + d) * (R + g * d) = m * R^2. The root is written in a form that avoids cancellation near m = 1, and is at
    /// least 0.
    /// </remarks>
    public static Vec InputToMultiple(Vec reserveIn, Vec multiple, Vec gamma)
    {
        var increase = Vec.Max(multiple - 1, 0);
        var sum = 1 + gamma;
        return 2 * increase * reserveIn / (sum + Vec.Sqrt(Vec.Fma(4 * gamma, increase, sum * sum)));
    }

    /// <summary>
    /// Computes the profit-maximising arbitrage trade against a fair price. The trade is zero inside the no-arbitrage
    /// band [gamma * spot, spot / gamma]. The reserves and the price must be positive.
    /// </summary>
    public static Arbitrage ArbitrageTo(Vec reserveBase, Vec reserveQuote, Vec gamma, Vec fair)
    {
        var rootK = Vec.Sqrt(gamma * (reserveBase * reserveQuote));
        var rootPrice = Vec.Sqrt(fair);
        var quoteNet = Vec.Max(rootK * rootPrice - reserveQuote, 0);
        var baseNet = Vec.Max(rootK / rootPrice - reserveBase, 0);
        var quoteIn = quoteNet / gamma;
        var baseIn = baseNet / gamma;
        var baseOut = quoteNet * reserveBase / (reserveQuote + quoteNet);
        var quoteOut = baseNet * reserveQuote / (reserveBase + baseNet);
        return Arbitrage.Create(fair, quoteIn, baseOut, baseIn, quoteOut);
    }

    /// <summary>
    /// Returns the impermanent loss relative to holding the initial tokens, as a share, after the pool's price is
    /// multiplied by <paramref name="ratio"/> and the market price by <paramref name="marketRatio"/>.
    /// </summary>
    public static Vec ImpermanentLoss(Vec ratio, Vec marketRatio) =>
        1 - (ratio + marketRatio) / (Vec.Sqrt(ratio) * (1 + marketRatio));
}

/// <summary>An arbitrage trade. At most one of its two directions is non-zero.</summary>
/// <param name="QuoteIn">Quote paid in.</param>
/// <param name="BaseOut">Base received for the quote.</param>
/// <param name="BaseIn">Base paid in.</param>
/// <param name="QuoteOut">Quote received for the base.</param>
/// <param name="Profit">Profit at the fair price before gas, in quote.</param>
public readonly record struct Arbitrage(Vec QuoteIn, Vec BaseOut, Vec BaseIn, Vec QuoteOut, Vec Profit)
{
    /// <summary>
    /// Returns the paths on which the fair price is outside the no-arbitrage band [gamma * spot, spot / gamma], where
    /// gamma = 1 - fee.
    /// </summary>
    public static Mask IsProfitable(Vec spot, Vec gamma, Vec fair) => (gamma * fair > spot) | (fair < gamma * spot);

    /// <summary>Returns this trade on the selected paths and a zero trade on the others.</summary>
    public Arbitrage Where(Mask selected) => new(
        Vec.Where(selected, QuoteIn),
        Vec.Where(selected, BaseOut),
        Vec.Where(selected, BaseIn),
        Vec.Where(selected, QuoteOut),
        Vec.Where(selected, Profit));

    /// <summary>Creates a trade and values its profit at the fair price.</summary>
    public static Arbitrage Create(Vec fair, Vec quoteIn, Vec baseOut, Vec baseIn, Vec quoteOut) =>
        new(quoteIn, baseOut, baseIn, quoteOut, (baseOut - baseIn) * fair + (quoteOut - quoteIn));
}
