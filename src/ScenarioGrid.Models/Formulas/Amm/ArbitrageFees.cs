namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>The division of a pool's loss versus rebalancing between arbitrageurs' profit and their fees.</summary>
/// <remarks>
/// <para>
/// The loss itself does not depend on how often arbitrageurs trade, but their share P of it does. They trade every t
/// years, and a trade moves the price by about d. The pool loses c * x^2 on a move of x.
/// </para>
/// <code>
/// d(t)         = sqrt(1.165^2 * volatility^2 * t + gas cost / c)
/// P(t)         = d(t) / (d(t) + 2 * fee)
/// missing fees = min(profit, 9 * c * tick * min(volatility^2, 4 * roughness)) * (1 - P(block) / P(tick))
/// </code>
/// <para>
/// Profit beyond that of a move of three standard deviations is attributed to a jump or a trend, on which
/// arbitrageurs pay the same fees however often they trade.
/// </para>
/// <para>
/// Source: Milionis, Moallemi and Roughgarden, "Automated market making and arbitrage profits in the presence of fees"
/// (2023). The constant is twice the mean overshoot of a Gaussian random walk (Siegmund, 1979). The gas term and the
/// cap are specific to ScenarioGrid.
/// </para>
/// </remarks>
/// <param name="Fee">Fee of the pool.</param>
/// <param name="Volatility">Annual volatility of the market.</param>
/// <param name="Convexity">The constant c, in dollars.</param>
/// <param name="GasCost">Gas cost of one trade, in dollars.</param>
internal readonly record struct ArbitrageFees(Vec Fee, Vec Volatility, Vec Convexity, Vec GasCost)
{
    private const double MovePerStdDev = 1.165;
    private const double MaxStdDevs = 3;

    /// <summary>Allowance for the sampling error of the roughness, which rests on a few ticks.</summary>
    private const double RoughnessMargin = 4;

    /// <summary>Returns the part of one trade's profit that a trade in every block would have paid as fees.</summary>
    /// <param name="profit">Profit of the trade before gas.</param>
    /// <param name="roughness">Variance per second of the earlier ticks' moves around their trend.</param>
    /// <param name="tickSeconds">Length of the tick.</param>
    /// <param name="blockSeconds">Time between blocks.</param>
    public Vec ComputeMissing(Vec profit, Vec roughness, double tickSeconds, Vec blockSeconds)
    {
        var variance = Vec.Min(GetVariance(tickSeconds), RoughnessMargin * roughness * tickSeconds);
        var maxProfit = MaxStdDevs * MaxStdDevs * Convexity * variance;
        return Vec.Min(profit, maxProfit) * (1 - GetProfitShare(blockSeconds) / GetProfitShare(tickSeconds));
    }

    private Vec GetVariance(Vec seconds) => Volatility * Volatility * seconds / Tick.SecondsPerYear;

    private Vec GetProfitShare(Vec seconds)
    {
        var move = Vec.Sqrt(MovePerStdDev * MovePerStdDev * GetVariance(seconds) + GasCost / Convexity);
        return move / (move + 2 * Fee);
    }
}
