namespace ScenarioGrid.Models.Tests.References;

/// <summary>Auctions with a Poisson number of bidders, in which a sole bidder wins with a bid of zero.</summary>
/// <remarks>
/// Source: derived for this library. On 12 March 2020, 36 % of Maker's auctions were won by zero bids (whiterabbit,
/// "Black Thursday for MakerDAO").
/// </remarks>
public static class SoleBidder
{
    /// <summary>
    /// Returns the share of sold lots that have a single bidder, l / (e^l - 1), where l is the mean number of bidders.
    /// </summary>
    public static Vec Share(Vec bidders) =>
        Vec.Select(bidders > 1e-12, bidders / LaneMath.Expm1(Vec.Max(bidders, 1e-12)), 1);

    /// <inheritdoc cref="Share(Vec)"/>
    public static double Share(double bidders) => Share(new Vec(bidders))[0];

    /// <summary>
    /// Returns the mean number of bidders at which the given share of sold lots has a single bidder, using 60
    /// bisections.
    /// </summary>
    /// <param name="share">Share of sold lots, above 0 and below 1.</param>
    public static double Bidders(double share)
    {
        var low = 0.0;
        var high = 64.0;
        for (var step = 0; step < 60; step++)
        {
            var middle = (low + high) / 2;
            (low, high) = Share(middle) > share ? (middle, high) : (low, middle);
        }

        return (low + high) / 2;
    }
}
