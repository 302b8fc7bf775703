namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>What takers paid above the mid, by the size of their orders.</summary>
public sealed class SpreadsPaid(BookParameters p) : Part
{
    /// <summary>What takers paid so far above the mid, fee included, over the value that walked down the book; for a
    /// tick's net order up to sizeSmall, users' or others'.</summary>
    [OnlyWith(nameof(Paid))]
    public Lane<Fraction> EffectiveHalfSpreadSmall { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>The same for orders between sizeSmall and sizeLarge.</summary>
    [OnlyWith(nameof(Paid), Row = 2)]
    public Lane<Fraction> EffectiveHalfSpreadMedium { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>The same for orders from sizeLarge on.</summary>
    [OnlyWith(nameof(Paid), Row = 4)]
    public Lane<Fraction> EffectiveHalfSpreadLarge { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Value and cost of small, medium and large orders so far: rows value, cost, value, ...</summary>
    public Lane<Usd> Paid { get; } = Lane.State<Usd>(0, 6);

    /// <summary>Adds an order to its size, and tells the spread paid so far.</summary>
    public void Add(int i, Vec value, Vec cost)
    {
        if ((value > 0).None)
        {
            return;
        }

        var isSmall = (value > 0) & (value <= p.SizeSmall);
        var isLarge = !isSmall & (value >= p.SizeLarge);
        Add(i, 0, EffectiveHalfSpreadSmall, isSmall, value, cost);
        Add(i, 2, EffectiveHalfSpreadMedium, (value > p.SizeSmall) & !isLarge, value, cost);
        Add(i, 4, EffectiveHalfSpreadLarge, isLarge, value, cost);
    }

    private void Add(int i, int row, Lane<Fraction> spread, Mask isHere, Vec value, Vec cost)
    {
        if (isHere.None)
        {
            return;
        }

        Paid[row, i] += Vec.Where(isHere, value);
        Paid[row + 1, i] += Vec.Where(isHere, cost);
        spread[i] = Vec.Where(Paid[row, i] > 0, Paid[row + 1, i] / Paid[row, i]);
    }
}
