namespace ScenarioGrid.Models.Formulas.Fees;

/// <summary>
/// Formulas for competitive bidding on a scarce resource, such as block space or a lot of collateral.
/// </summary>
/// <remarks>
/// <para>Bids for block space are lognormal around the price of a standard bid, as before EIP-1559. The number of
/// bidders in a sealed auction is Poisson.</para>
/// <para>
/// Source: derived for this project; the inclusion probability follows the specification's model of March 2020. On 12
/// March 2020, 36 % of Maker auctions were won by zero bids (whiterabbit, "Black Thursday for MakerDAO").
/// </para>
/// </remarks>
internal static class Bids
{
    /// <summary>
    /// Returns the probability that a bid for block space is included: Phi(ln(bid / price) / spread).
    /// </summary>
    /// <param name="logOverPrice">ln(bid / price).</param>
    /// <param name="spread">Standard deviation across blocks of the log of the lowest included bid; above 0.</param>
    public static Vec InclusionProbability(Vec logOverPrice, double spread) =>
        Gaussian.Cdf(logOverPrice * (1 / spread));

    /// <summary>
    /// Returns the percentage fall in the share of included bids when the price rises by one percent.
    /// </summary>
    /// <param name="share">Current share of bids that are included.</param>
    /// <param name="spread">Standard deviation of the log of the bids.</param>
    public static Vec Elasticity(Vec share, double spread)
    {
        var included = Vec.Clamp(share, 1e-12, 1 - 1e-12);
        var z = Gaussian.Inverse(included);
        return LaneMath.Exp(-0.5 * z * z) * (0.3989422804014327 / spread) / included;
    }

    /// <summary>
    /// Returns the expected second-lowest of n uniform margins, 2/(n + 1), averaged over a Poisson number n of bidders,
    /// given that there are at least two.
    /// </summary>
    /// <remarks><code>
    /// sum over n >= 2 of e^-l l^n/n! 2/(n+1) = (2/l) (1 - e^-l (1 + l + l^2/2)), divided by 1 - e^-l (1 + l)
    /// </code></remarks>
    public static Vec ExpectedSecondLowestMargin(Vec bidders)
    {
        var l = Vec.Max(bidders, 0.01);
        var noBidders = LaneMath.Exp(-l);
        return Vec.Min(2 / l * (1 - noBidders * (1 + l + 0.5 * l * l)) / (1 - noBidders * (1 + l)), 2.0 / 3);
    }
}
