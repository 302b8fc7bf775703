namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The distance between the only oracle of an exchange and its market, for its <see cref="FreeCredit"/>.
/// </summary>
/// <param name="Ratio">The oracle's price divided by the market price.</param>
/// <param name="Present">The distance as a share of the oracle's price.</param>
/// <param name="Lasting">The same distance to the nearest market price of the last five minutes.</param>
internal readonly record struct PriceGap(Vec Ratio, Vec Present, Vec Lasting)
{
    /// <summary>The distance from the market beyond which an oracle is wrong, and not merely late (assumed).</summary>
    private const double MinFalseGap = 0.05;

    /// <summary>The paths on which the gap counts.</summary>
    public Mask IsFalse => Lasting > MinFalseGap;

    /// <summary>Records the market price of a tick, and returns the gap.</summary>
    public static PriceGap Observe(FreeCredit credit, in Tick tick, Vec oracle, Vec market, int i)
    {
        credit.Observe(tick, oracle: 0, market, i);
        var (low, high) = credit.GetRange(oracle: 0, i);
        var lasting = Vec.Max(Vec.Max(oracle - high, low - oracle), 0);
        return new PriceGap(oracle / market, Vec.Abs(market / oracle - 1), lasting / oracle);
    }

    /// <summary>Counts the gains from the gap unless an attack stages them. Returns a loss including them.</summary>
    public Vec Count(FreeCredit credit, in Tick tick, Vec gains, Vec loss, int i)
    {
        var isStaged = credit.FindStaged(tick, gains > 0, i);
        var offer = new CreditOffer(Vec.Where(!isStaged, gains), Oracle: 0, Ratio, Asset: -1);
        return credit.Count(offer, offer, loss, i);
    }
}
