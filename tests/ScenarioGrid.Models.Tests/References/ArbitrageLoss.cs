namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// Expected losses of a constant-product pool to arbitrageurs, and the trade sizes that move its price.
/// </summary>
/// <remarks>
/// <para>
/// Loss-versus-rebalancing is the amount by which a pool underperforms a portfolio that makes the same trades at the
/// fair price. As shares of the pool's value:
/// </para>
/// <code>
/// loss per year = volatility^2 / 8
/// loss per step = 1 - exp(-volatility^2 * years / 8)
/// </code>
/// <para>Sources: Milionis, Moallemi, Roughgarden and Zhang, "Automated market making and loss-versus-rebalancing"
/// (2022); Milionis, Moallemi and Roughgarden, "Automated market making and arbitrage profits in the presence of fees"
/// (2023).</para>
/// </remarks>
public static class ArbitrageLoss
{
    /// <summary>Returns the loss-versus-rebalancing per year, as a share of the pool's value.</summary>
    public static double LossRate(double volatility) => volatility * volatility / 8;

    /// <summary>
    /// Returns the expected loss-versus-rebalancing of one step, as a share of the pool's value. It assumes arbitrage
    /// in every step, no fee and no drift.
    /// </summary>
    public static double ExpectedLoss(double volatility, double years) =>
        -LaneMath.Expm1(-LossRate(volatility) * years);

    /// <summary>Returns the share of blocks with a profitable arbitrage, for Poisson block arrivals.</summary>
    /// <param name="volatility">Volatility per square root of the time unit of the block rate.</param>
    /// <param name="blockRate">Blocks per unit of time.</param>
    /// <param name="fee">Fee in log terms, -ln(1 - fee rate), which is close to the fee rate.</param>
    public static double TradeProbability(double volatility, double blockRate, double fee) =>
        1 / (1 + Math.Sqrt(2 * blockRate) / volatility * fee);

    /// <summary>
    /// Returns the expected arbitrage profit per unit of time as a share of the pool's value, with fees and Poisson
    /// block arrivals.
    /// </summary>
    /// <inheritdoc cref="TradeProbability"/>
    public static double ArbitrageRate(double volatility, double blockRate, double fee)
    {
        var halfFee = LaneMath.Exp(fee / 2);
        var cosh = 0.5 * (halfFee + 1 / halfFee);
        return LossRate(volatility) * TradeProbability(volatility, blockRate, fee) * cosh
            / (1 - LossRate(volatility) / blockRate);
    }

    /// <summary>
    /// Returns the quote input that raises the spot price by the factor <paramref name="multiple"/>, which is at least
    /// 1. Fees are not added to the reserves.
    /// </summary>
    public static Vec QuoteToMultiple(Vec reserveQuote, Vec multiple, Vec gamma) =>
        reserveQuote * (Vec.Sqrt(multiple) - 1) / gamma;

    /// <summary>
    /// Returns the base input that lowers the spot price by the factor <paramref name="multiple"/>, which is in (0, 1].
    /// Fees are not added to the reserves.
    /// </summary>
    public static Vec BaseToMultiple(Vec reserveBase, Vec multiple, Vec gamma) =>
        reserveBase * (1 / Vec.Sqrt(multiple) - 1) / gamma;
}
