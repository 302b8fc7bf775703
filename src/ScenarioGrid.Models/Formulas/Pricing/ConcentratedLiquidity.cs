namespace ScenarioGrid.Models.Formulas.Pricing;

/// <summary>Concentrated liquidity: within a range of prices a pool trades like a constant product of its own depth L,
/// s = sqrt(price), price in quote per base.</summary>
/// <remarks>
/// <code>
/// base between s_a &lt; s_b = L (1/s_a - 1/s_b)        quote between = L (s_b - s_a)
/// after base b in:  L s / (L + b s)                  after quote q in:  s + q/L
/// </code>
/// <para>Sources: Uniswap v3-core @d8b1c635 (SqrtPriceMath, SwapMath).</para>
/// </remarks>
public static class ConcentratedLiquidity
{
    /// <summary>Root of the price after base came in.</summary>
    public static Vec AfterBase(Vec root, Vec liquidity, Vec baseIn) =>
        liquidity * root / Vec.Fma(baseIn, root, liquidity);

    /// <inheritdoc cref="AfterBase(Vec, Vec, Vec)"/>
    public static double AfterBase(double root, double liquidity, double baseIn) =>
        AfterBase(new Vec(root), liquidity, baseIn)[0];

    /// <summary>Root of the price after quote came in.</summary>
    public static Vec AfterQuote(Vec root, Vec liquidity, Vec quoteIn) => root + quoteIn / liquidity;

    /// <inheritdoc cref="AfterQuote(Vec, Vec, Vec)"/>
    public static double AfterQuote(double root, double liquidity, double quoteIn) =>
        AfterQuote(new Vec(root), liquidity, quoteIn)[0];

    /// <summary>Base that liquidity holds between two roots of prices, the lower one first.</summary>
    public static Vec Base(Vec low, Vec high, Vec liquidity) => liquidity * (high - low) / (low * high);

    /// <inheritdoc cref="Base(Vec, Vec, Vec)"/>
    public static double Base(double low, double high, double liquidity) => Base(new Vec(low), high, liquidity)[0];

    /// <summary>Quote that liquidity holds between two roots of prices, the lower one first.</summary>
    public static Vec Quote(Vec low, Vec high, Vec liquidity) => liquidity * (high - low);

    /// <inheritdoc cref="Quote(Vec, Vec, Vec)"/>
    public static double Quote(double low, double high, double liquidity) => liquidity * (high - low);
}
