using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>
/// The order flow of noise traders on one side of a venue: a Poisson number of trades with lognormal sizes, capped in
/// proportion to the depth.
/// </summary>
/// <remarks>
/// <para>
/// Z is a standard normal variate, drawn again in each equation. The cap is 5 % of the quote amount that raises the
/// price by 1 %.
/// </para>
/// <code>
/// size   = min(median * exp(1.5 * Z), cap)
/// trades ~ Poisson(value / E[size])
/// s^2    = ln(1 + Var[size] / E[size]^2 / trades)
/// sum    = trades * E[size] * exp(s * Z - s^2 / 2)
/// </code>
/// <para>
/// The sum is lognormal with the same mean and variance as the sum of the capped sizes (Fenton-Wilkinson
/// approximation).
/// </para>
/// </remarks>
internal readonly record struct NoiseTraderFlow
{
    private const double LogSizeStdDev = 1.5;
    private const double CapShareOfDepth = 0.05;

    private readonly double _meanSize;
    private readonly double _relativeVariance;

    /// <param name="reserveQuote">Quote reserve that determines the cap, positive.</param>
    /// <param name="median">Median trade size before the cap, in quote; positive.</param>
    /// <param name="value">Mean value of the side's trades in one tick, in quote, at least 0.</param>
    public NoiseTraderFlow(double reserveQuote, double median, double value)
    {
        var capToMedian = CapShareOfDepth * ConstantProduct.BuyDepth(reserveQuote) / median;
        var capScore = LaneMath.Log(capToMedian) / LogSizeStdDev;
        const double S = LogSizeStdDev;
        var mean = LaneMath.Exp(0.5 * S * S) * Gaussian.Cdf(capScore - S) + capToMedian * Gaussian.Cdf(-capScore);
        var meanSquare = LaneMath.Exp(2 * S * S) * Gaussian.Cdf(capScore - 2 * S)
            + capToMedian * capToMedian * Gaussian.Cdf(-capScore);
        _meanSize = mean * median;
        _relativeVariance = Math.Max(meanSquare / (mean * mean) - 1, 0);
        Trades = value / _meanSize;
    }

    /// <summary>Mean number of trades of the side in one tick.</summary>
    public double Trades { get; }

    /// <summary>True when no trades are expected.</summary>
    public bool IsOff => Trades == 0;

    /// <summary>Draws the quote amounts bought and sold in a tick, given the mean numbers of buys and sells.</summary>
    /// <returns>Number of trades.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec Draw(in RandomWords words, Vec buys, Vec sells, out Vec buy, out Vec sell)
    {
        (buys, sells) = Counts.Poisson(buys, words.Coarse0, sells, words.Coarse1);
        var trades = buys + sells;
        (buy, sell) = (trades > 0).Any ? Sum(buys, words.Coarse2, sells, words.Coarse3) : default;
        return trades;
    }

    /// <summary>Draws the total quote values of integer numbers of buys and sells. No trades give 0.</summary>
    /// <remarks>The two sides alternate, so that the processor overlaps their long chains of operations.</remarks>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public (Vec Buy, Vec Sell) Sum(Vec buys, Vec buyUniform, Vec sells, Vec sellUniform)
    {
        var buyScore = Gaussian.Inverse(buyUniform);
        var sellScore = Gaussian.Inverse(sellUniform);
        var buyVariance = GetLogVariance(buys);
        var sellVariance = GetLogVariance(sells);
        return (GetTotal(buys, buyVariance, buyScore), GetTotal(sells, sellVariance, sellScore));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec GetLogVariance(Vec trades) => LaneMath.Log1p(_relativeVariance / Vec.Max(trades, 1));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec GetTotal(Vec trades, Vec variance, Vec z) =>
        trades * _meanSize * LaneMath.Exp(Vec.Sqrt(variance) * z - 0.5 * variance);
}
