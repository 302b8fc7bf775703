namespace ScenarioGrid.Kernel.Margin;

/// <summary>The values of the two sides of a market, in dollars. They differ if a book omits traders.</summary>
/// <param name="Longs">The value of the long positions.</param>
/// <param name="Shorts">The value of the short positions.</param>
public readonly record struct OpenInterest(double Longs, double Shorts)
{
    /// <summary>The size of the price move for <see cref="GetOpenRisk"/> if none is given (assumed).</summary>
    public const double DefaultMove = 0.5;

    /// <summary>The larger side, which a cap bounds.</summary>
    public double LargerSide => Math.Max(Longs, Shorts);

    /// <summary>Both sides together.</summary>
    public double Total => Longs + Shorts;

    /// <summary>Returns the sum of several markets.</summary>
    public static OpenInterest Sum(IEnumerable<OpenInterest> markets) => markets.Aggregate(
        default(OpenInterest), (sum, market) => new(sum.Longs + market.Longs, sum.Shorts + market.Shorts));

    /// <summary>Returns the open interest with a further position of an unsigned value.</summary>
    public OpenInterest Add(bool isLong, double value) => isLong
        ? new(Longs + value, Shorts)
        : new(Longs, Shorts + value);

    /// <summary>Returns what new positions at the highest leverage can lose beyond their margin.</summary>
    /// <remarks>
    /// <code>
    /// open risk = room under the cap on the losing side * max(|move| - initial margin of the first tier, 0)
    /// </code>
    /// <para>The first tier applies, because a trader can split a position among accounts.</para>
    /// </remarks>
    /// <param name="market">The terms of the market, with at least one tier.</param>
    /// <param name="move">The relative price move, or null for the worse direction of <see cref="DefaultMove"/>.
    /// </param>
    /// <returns>Dollars. The amount is infinite if the move exceeds the margin and there is no cap.</returns>
    public double GetOpenRisk(MarginMarket market, double? move = null)
    {
        ArgumentNullException.ThrowIfNull(market);
        var losingSide = move switch
        {
            null => Math.Min(Longs, Shorts),
            < 0 => Longs,
            _ => Shorts,
        };
        var lossRate = Math.Abs(move ?? DefaultMove) - market.Tiers[0].InitialMargin;
        return lossRate > 0 ? lossRate * Math.Max(market.OpenInterestCap - losingSide, 0) : 0;
    }
}
