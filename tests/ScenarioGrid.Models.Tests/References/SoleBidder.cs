namespace ScenarioGrid.Models.Tests.References;

/// <summary>Auctions with a Poisson number of bidders, where one who is alone pays nothing.</summary>
/// <remarks>Source: own derivation; the share of Maker auctions won by bids of nothing on 12 March 2020 was 36 %
/// (whiterabbit, "Black Thursday for MakerDAO").</remarks>
public static class SoleBidder
{
    /// <summary>Share of sold lots with a single bidder, who pays nothing: l / (e^l - 1) for l bidders in the
    /// mean.</summary>
    public static Vec Share(Vec bidders) =>
        Vec.Select(bidders > 1e-12, bidders / LaneMath.Expm1(Vec.Max(bidders, 1e-12)), 1);

    /// <inheritdoc cref="Share(Vec)"/>
    public static double Share(double bidders) => Share(new Vec(bidders))[0];

    /// <summary>Mean number of bidders at which a share of the sold lots has a single one; 60 bisections.</summary>
    /// <param name="share">Above 0 and below 1.</param>
    public static double Bidders(double share)
    {
        var (low, high) = (0.0, 64.0);
        for (var step = 0; step < 60; step++)
        {
            var middle = (low + high) / 2;
            (low, high) = Share(middle) > share ? (middle, high) : (low, middle);
        }

        return (low + high) / 2;
    }
}
