namespace ScenarioGrid.Models.Formulas.Fees;

/// <summary>
/// Formulas for competitive bidding on a scarce resource, such as block space or a lot of collateral.
/// </summary>
/// <remarks>
/// <para>Bids for block space are lognormal around the price of a standard bid, as before EIP-1559. The number of
/// bidders in a sealed auction is Poisson.</para>
/// <para>
/// Source: derived for this project. The inclusion probability models the fee market of March 2020. On 12 March 2020,
/// 36 % of Maker auctions were won by zero bids (whiterabbit, "Black Thursday for MakerDAO").
/// </para>
/// </remarks>
internal static class Bids
{
    /// <summary>
    /// Returns the probability that a bid for block space is included.
    /// </summary>
    /// <param name="logOverPrice">ln(bid / price).</param>
    /// <param name="spread">Standard deviation across blocks of the log of the lowest included bid; above 0.</param>
    public static Vec InclusionProbability(Vec logOverPrice, double spread) =>
        Gaussian.Cdf(logOverPrice * (1 / spread));

    /// <summary>
    /// Returns the expected second-lowest profit margin that bidders demand, given that there are at least two bidders.
    /// Each margin is uniform on [0, 1], and the number of bidders is Poisson.
    /// </summary>
    /// <remarks>
    /// With n bidders, the expected value is 2 / (n + 1). Its average over n, for a mean of m bidders, is:
    /// <code>
    /// (2 / m) * (1 - exp(-m) * (1 + m + m^2 / 2)) / (1 - exp(-m) * (1 + m))
    /// </code>
    /// </remarks>
    public static Vec ExpectedSecondLowestMargin(Vec bidders)
    {
        var m = Vec.Max(bidders, 0.01);
        var noBidders = LaneMath.Exp(-m);
        return Vec.Min(2 / m * (1 - noBidders * (1 + m + 0.5 * m * m)) / (1 - noBidders * (1 + m)), 2.0 / 3);
    }
}
