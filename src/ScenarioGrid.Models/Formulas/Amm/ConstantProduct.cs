namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>The constant-product pool: reserves x (base) and y (quote), k = x y, fee phi on the input, g = 1 -
/// phi.</summary>
/// <remarks>
/// <code>
/// out(d) = g d R_out / (R_in + g d)           in(o) = R_in o / (g (R_out - o))         spot = y / x
/// depth up to a relative move u:               buy y (sqrt(1+u) - 1), sell y (1 - sqrt(1-u)), in quote, fee aside
/// arbitrage to the fair price p:               buys base where p > spot/g, sells it where p &lt; g spot
/// impermanent loss at price ratio r:           2 sqrt(r) / (1 + r) - 1
/// </code>
/// <para>The fee stays in the pool, as in Uniswap v2.</para>
/// <para>Sources: Uniswap v2-core (getAmountOut, getAmountIn), v2-periphery (computeProfitMaximizingTrade).</para>
/// </remarks>
public static class ConstantProduct
{
    /// <summary>Move of the spot that depth is told for where nothing else is said: 100 bps.</summary>
    public const double DepthMove = 0.01;

    /// <summary>Output for an input, both in units of their reserve; at least 0, below <paramref
    /// name="reserveOut"/>.</summary>
    public static Vec Out(Vec input, Vec reserveIn, Vec reserveOut, Vec gamma)
    {
        var net = gamma * input;
        return net * reserveOut / (reserveIn + net);
    }

    /// <summary>Input that an output below <paramref name="reserveOut"/> costs.</summary>
    public static Vec In(Vec output, Vec reserveIn, Vec reserveOut, Vec gamma) =>
        reserveIn * output / (gamma * (reserveOut - output));

    /// <summary>Quote that buyers may spend before the spot is up by the fraction <paramref name="move"/>, fee
    /// aside.</summary>
    public static double BuyDepth(double reserveQuote, double move = DepthMove) =>
        reserveQuote * (Math.Sqrt(1 + move) - 1);

    /// <summary>Quote that sellers take before the spot is down by the fraction <paramref name="move"/> of [0,
    /// 1].</summary>
    public static double SellDepth(double reserveQuote, double move = DepthMove) =>
        reserveQuote * (1 - Math.Sqrt(1 - move));

    /// <summary>Input that makes the ratio in/out of the reserves <paramref name="multiple"/> times what it
    /// was.</summary>
    /// <remarks>
    /// With the fee left in the pool the input d solves (R + d)(R + g d) = m R^2, so
    /// d = 2 (m - 1) R / (1 + g + sqrt((1 + g)^2 + 4 g (m - 1))), which loses no digits near m = 1. At least 0.
    /// </remarks>
    public static Vec InputToMultiple(Vec reserveIn, Vec multiple, Vec gamma)
    {
        var above = Vec.Max(multiple - 1, 0);
        var sum = 1 + gamma;
        return 2 * above * reserveIn / (sum + Vec.Sqrt(Vec.Fma(4 * gamma, above, sum * sum)));
    }

    /// <summary>What an arbitrageur with the fair price pays in; both are 0 inside the band [g spot, spot/g]. Reserves
    /// and price are positive.</summary>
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
        return Arbitrage.At(fair, quoteIn, baseOut, baseIn, quoteOut);
    }

    /// <summary>Share of the value lost against the initial holding when the price is <paramref name="ratio"/> times
    /// as high.</summary>
    public static Vec ImpermanentLoss(Vec ratio) => 2 * Vec.Sqrt(ratio) / (1 + ratio) - 1;
}

/// <summary>An arbitrage trade: at most one of its two directions is not 0.</summary>
/// <param name="QuoteIn">Quote paid in.</param>
/// <param name="BaseOut">Base taken for it.</param>
/// <param name="BaseIn">Base paid in.</param>
/// <param name="QuoteOut">Quote taken for it.</param>
/// <param name="Profit">Gain at the fair price before gas, in quote.</param>
public readonly record struct Arbitrage(Vec QuoteIn, Vec BaseOut, Vec BaseIn, Vec QuoteOut, Vec Profit)
{
    /// <summary>Paths on which the fair price is outside the band [g spot, spot/g].</summary>
    public static Mask Pays(Vec spot, Vec gamma, Vec fair) => (gamma * fair > spot) | (fair < gamma * spot);

    /// <summary>The trade on some paths, none on the others.</summary>
    public Arbitrage Where(Mask acts) => new(Vec.Where(acts, QuoteIn), Vec.Where(acts, BaseOut),
        Vec.Where(acts, BaseIn), Vec.Where(acts, QuoteOut), Vec.Where(acts, Profit));

    /// <summary>A trade and its gain at the fair price.</summary>
    public static Arbitrage At(Vec fair, Vec quoteIn, Vec baseOut, Vec baseIn, Vec quoteOut) =>
        new(quoteIn, baseOut, baseIn, quoteOut, (baseOut - baseIn) * fair + (quoteOut - quoteIn));
}
