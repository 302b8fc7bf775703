namespace ScenarioGrid.Models.Formulas.Pricing;

/// <summary>What a large number of tokens costs: all in one order to a pool, or slowly in the market.</summary>
/// <remarks>
/// <code>
/// at once   = Y q / ((X - q) (1 - phi))              a pool of X tokens and Y dollars
/// slowly    = P q (1 + sigma sqrt(q / V)) / (1 - phi)      sigma of a day, V the volume of one
/// </code>
/// <para>Source: Tóth and others, "Anomalous price impact and the critical nature of liquidity in financial markets"
/// (2011), for the square root.</para>
/// </remarks>
public static class BlockPurchase
{
    /// <summary>Price of what cannot be had.</summary>
    public const double Never = 1e15;

    /// <summary>Dollars for so many tokens in one order.</summary>
    public static Vec AtOnce(Vec tokens, Vec reserveBase, Vec reserveQuote, Vec gamma) => Vec.Select(
        tokens < reserveBase, Vec.Min(ConstantProduct.In(tokens, reserveQuote, reserveBase, gamma), Never), Never);

    /// <summary>Dollars for so many tokens bought along with the volume.</summary>
    /// <param name="tokens">How many.</param>
    /// <param name="price">Price before.</param>
    /// <param name="days">The same over the volume of a day.</param>
    /// <param name="deviation">Standard deviation of the log-return of a day.</param>
    /// <param name="gamma">1 - fee.</param>
    public static Vec Slowly(Vec tokens, Vec price, Vec days, Vec deviation, Vec gamma) =>
        tokens * price * (1 + deviation * Vec.Sqrt(days)) / gamma;

    /// <summary>ln of the price over that before, once so much is bought: 3/2 of the impact that is paid in the
    /// mean.</summary>
    public static Vec Lift(Vec days, Vec deviation) => LaneMath.Log1p(1.5 * deviation * Vec.Sqrt(days));
}
