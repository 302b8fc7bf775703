namespace ScenarioGrid.Models.Tests.References;

/// <summary>What a constant-product pool is expected to lose to arbitrageurs, and what moves its price.</summary>
/// <remarks>
/// <code>
/// loss versus rebalancing of value V:          sigma^2/8 V a year; exactly V (1 - exp(-sigma^2 dt/8)) a step
/// </code>
/// <para>Sources: Milionis, Moallemi, Roughgarden and Zhang, "Automated market making and loss-versus-rebalancing"
/// (2022); Milionis, Moallemi and Roughgarden, "Automated market making and arbitrage profits in the presence of fees"
/// (2023).</para>
/// </remarks>
public static class ArbitrageLoss
{
    /// <summary>Loss versus rebalancing per year as a share of the pool's value.</summary>
    public static double LossRate(double volatility) => volatility * volatility / 8;

    /// <summary>Expected loss versus rebalancing of a step, as a share of the value: arbitraged each step, no fee, no
    /// drift.</summary>
    public static double ExpectedLoss(double volatility, double years) =>
        -LaneMath.Expm1(-LossRate(volatility) * years);

    /// <summary>Share of Poisson blocks in which an arbitrage pays.</summary>
    /// <param name="volatility">Per square root of the time unit of the rate.</param>
    /// <param name="blockRate">Blocks per unit of time.</param>
    /// <param name="fee">Fee as a log-price, g = -ln(1 - phi); phi itself is close.</param>
    public static double TradeProbability(double volatility, double blockRate, double fee) =>
        1 / (1 + Math.Sqrt(2 * blockRate) / volatility * fee);

    /// <summary>Expected arbitrage profit per unit of time as a share of the value, with fees and Poisson
    /// blocks.</summary>
    /// <inheritdoc cref="TradeProbability"/>
    public static double ArbitrageRate(double volatility, double blockRate, double fee)
    {
        var halfFee = LaneMath.Exp(fee / 2);
        var cosh = 0.5 * (halfFee + 1 / halfFee);
        return LossRate(volatility) * TradeProbability(volatility, blockRate, fee) * cosh
            / (1 - LossRate(volatility) / blockRate);
    }

    /// <summary>Quote paid to lift the spot to <paramref name="multiple"/> (at least 1) times itself, the fee kept
    /// aside.</summary>
    public static Vec QuoteToMultiple(Vec reserveQuote, Vec multiple, Vec gamma) =>
        reserveQuote * (Vec.Sqrt(multiple) - 1) / gamma;

    /// <summary>Base sold to lower the spot to <paramref name="multiple"/> (in (0, 1]) times itself, the fee kept
    /// aside.</summary>
    public static Vec BaseToMultiple(Vec reserveBase, Vec multiple, Vec gamma) =>
        reserveBase * (1 / Vec.Sqrt(multiple) - 1) / gamma;
}
