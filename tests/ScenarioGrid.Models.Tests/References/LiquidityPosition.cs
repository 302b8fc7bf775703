using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>A position of concentrated liquidity between two prices, and the ticks of Uniswap v3.</summary>
/// <remarks>
/// <para>A tick here is Uniswap's price step of 0.01 %. While the square-root price (root) is within the range:</para>
/// <code>
/// base                             = L * (1 / root - 1 / high)
/// quote                            = L * (root - low)
/// loss versus rebalancing per year = L * volatility^2 * root / 4
/// root at a tick                   = 1.0001^(tick / 2)
/// </code>
/// <para>Sources: Uniswap v3-core @d8b1c635 (TickMath); Milionis et al., "Automated market making and
/// loss-versus-rebalancing" (2022).</para>
/// </remarks>
public static class LiquidityPosition
{
    /// <summary>Lowest tick of Uniswap v3.</summary>
    public const int MinTick = -887_272;

    /// <summary>Highest tick of Uniswap v3.</summary>
    public const int MaxTick = 887_272;

    /// <summary>ln 1.0001.</summary>
    private const double LogBase = 9.9995000333308353e-05;

    /// <summary>Returns the value of a position in the quote asset.</summary>
    /// <param name="root">Square root of the price.</param>
    /// <param name="low">Square root of the lowest price of the range.</param>
    /// <param name="high">Square root of the highest price of the range.</param>
    /// <param name="liquidity">Liquidity L.</param>
    public static double Value(double root, double low, double high, double liquidity)
    {
        var at = Math.Clamp(root, low, high);
        return LiquidityGrid.BaseBetween(at, high, liquidity)[0] * root * root
            + LiquidityGrid.QuoteBetween(low, at, liquidity)[0];
    }

    /// <summary>
    /// Returns the loss-versus-rebalancing per year as a share of the position's value. It is 0 out of range.
    /// </summary>
    /// <inheritdoc cref="Value"/>
    public static double LossRate(double volatility, double root, double low, double high) =>
        root > low && root < high ? volatility * volatility * root / (4 * Value(root, low, high, 1)) : 0;

    /// <summary>
    /// Returns the capital efficiency, which is the value of a full-range position with the same liquidity divided by
    /// the value of this position.
    /// </summary>
    /// <inheritdoc cref="Value"/>
    public static double Efficiency(double root, double low, double high) => 2 * root / Value(root, low, high, 1);

    /// <summary>Returns the square root of the price at a tick, with an error below 1e-14.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The tick is outside the range of Uniswap v3.</exception>
    public static double SqrtPriceAt(int tick)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(tick, MinTick);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(tick, MaxTick);
        return LaneMath.Exp(0.5 * LogBase * tick);
    }

    /// <summary>Returns the highest tick whose square-root price does not exceed <paramref name="root"/>.</summary>
    public static int TickAt(double root)
    {
        var tick = Math.Clamp((int)Math.Floor(2 / LogBase * LaneMath.Log(root)), MinTick, MaxTick);
        while (tick < MaxTick && SqrtPriceAt(tick + 1) <= root)
        {
            tick++;
        }

        while (tick > MinTick && SqrtPriceAt(tick) > root)
        {
            tick--;
        }

        return tick;
    }
}
