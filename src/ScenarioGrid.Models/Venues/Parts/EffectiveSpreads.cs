namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>Effective half-spreads paid by takers, grouped by order size.</summary>
public sealed class EffectiveSpreads(BookParameters p) : Part
{
    // Rows of Paid that hold the value of each size bucket. The next row holds the bucket's cost.
    private const int SmallRow = 0;
    private const int MediumRow = 2;
    private const int LargeRow = 4;
    /// <summary>
    /// Effective half-spread on small orders: the cumulative cost relative to the mid price, including the fee, divided
    /// by the value executed against the book. An order is the net order of a block, from noise traders or other
    /// components. It is small up to sizeSmall.
    /// </summary>
    [DefinedWhen(nameof(Paid))]
    public Lane<Fraction> EffectiveHalfSpreadSmall { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Effective half-spread, including the fee, on orders between sizeSmall and sizeLarge.</summary>
    [DefinedWhen(nameof(Paid), Row = MediumRow)]
    public Lane<Fraction> EffectiveHalfSpreadMedium { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Effective half-spread, including the fee, on orders of sizeLarge or more.</summary>
    [DefinedWhen(nameof(Paid), Row = LargeRow)]
    public Lane<Fraction> EffectiveHalfSpreadLarge { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Cumulative value and cost of small, medium and large orders, in alternating rows.</summary>
    public Lane<Usd> Paid { get; } = Lane.State<Usd>(0, 6);

    /// <summary>Adds an order to its size bucket and updates that bucket's effective half-spread.</summary>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="value">Value of the order.</param>
    /// <param name="cost">Cost of the order relative to the mid price.</param>
    /// <param name="count">Number of such orders.</param>
    public void Add(int i, Vec value, Vec cost, Vec count)
    {
        if ((value > 0).None)
        {
            return;
        }

        var isSmall = (value > 0) & (value <= p.SizeSmall);
        var isLarge = !isSmall & (value >= p.SizeLarge);
        var isMedium = (value > p.SizeSmall) & !isLarge;
        Add(i, SmallRow, EffectiveHalfSpreadSmall, isSmall, count * value, count * cost);
        Add(i, MediumRow, EffectiveHalfSpreadMedium, isMedium, count * value, count * cost);
        Add(i, LargeRow, EffectiveHalfSpreadLarge, isLarge, count * value, count * cost);
    }

    private void Add(int i, int row, Lane<Fraction> spread, Mask inBucket, Vec value, Vec cost)
    {
        if (inBucket.None)
        {
            return;
        }

        Paid[row, i] += Vec.Where(inBucket, value);
        Paid[row + 1, i] += Vec.Where(inBucket, cost);
        spread[i] = Vec.Where(Paid[row, i] > 0, Paid[row + 1, i] / Paid[row, i]);
    }
}
