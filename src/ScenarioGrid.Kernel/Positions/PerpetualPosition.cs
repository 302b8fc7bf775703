namespace ScenarioGrid.Kernel.Positions;

/// <summary>One row of a <see cref="PerpetualBook"/>: a position, or the sum of similar positions on a side.</summary>
/// <param name="Size">The size in tokens, which is positive for a long position and negative for a short one.</param>
/// <param name="EntryPrice">The mean price at which the position was opened, in dollars per token.</param>
/// <param name="Collateral">The dollars that back the position, excluding its unrealised profit or loss.</param>
/// <param name="Count">The number of positions in the row.</param>
public sealed record PerpetualPosition(double Size, double EntryPrice, double Collateral, int Count = 1)
{
    /// <summary>Returns the unsigned dollar value of the position at a price.</summary>
    public double GetValue(double price) => Math.Abs(Size) * price;

    /// <summary>Returns the collateral plus the unrealised profit at a price.</summary>
    public double GetEquity(double price) => Collateral + Size * (price - EntryPrice);

    /// <summary>Returns the equity divided by the value at a price, which is the inverse of the leverage.</summary>
    public double GetMarginRatio(double price) => GetEquity(price) / GetValue(price);
}
