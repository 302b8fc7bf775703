namespace ScenarioGrid.Models.Formulas.Fees;

/// <summary>Who gets in when many bid for something scarce, such as room in a block or a lot of collateral.</summary>
/// <remarks>
/// <para>Bids for block space are lognormal around the price of a standard bid, as before EIP-1559. The number of
/// bidders in a sealed auction is Poisson.</para>
/// <para>Source: own derivation, of inclusion the specification's model of March 2020; the share of Maker auctions won
/// by bids of nothing on 12 March 2020 was 36 % (whiterabbit, "Black Thursday for MakerDAO").</para>
/// </remarks>
public static class Bids
{
    /// <summary>Probability that a bid for block space is high enough: Phi(ln(bid / price) / spread). Blocks differ:
    /// the log of the last bid included has the deviation spread, above 0.</summary>
    public static Vec Included(Vec logOverPrice, double spread) => Gaussian.Cdf(logOverPrice * (1 / spread));

    /// <summary>Fall of the share of bids that get in, in percent, when the price rises by one percent.</summary>
    /// <param name="share">The share now.</param>
    /// <param name="spread">Standard deviation of the log of the bids.</param>
    public static Vec Elasticity(Vec share, double spread)
    {
        var included = Vec.Clamp(share, 1e-12, 1 - 1e-12);
        var z = Gaussian.Inverse(included);
        return LaneMath.Exp(-0.5 * z * z) * (0.3989422804014327 / spread) / included;
    }

    /// <summary>Mean of 2/(n + 1) over Poisson numbers n of at least two bidders: where the second-lowest of n uniform
    /// margins lies in the mean.</summary>
    /// <remarks><code>
    /// sum over n >= 2 of e^-l l^n/n! 2/(n+1) = (2/l) (1 - e^-l (1 + l + l^2/2)), over 1 - e^-l (1 + l)
    /// </code></remarks>
    public static Vec SecondMargin(Vec bidders)
    {
        var l = Vec.Max(bidders, 0.01);
        var none = LaneMath.Exp(-l);
        return Vec.Min(2 / l * (1 - none * (1 + l + 0.5 * l * l)) / (1 - none * (1 + l)), 2.0 / 3);
    }
}
