namespace ScenarioGrid.Kernel.Margin;

/// <summary>An open position of a <see cref="MarginAccount"/>.</summary>
/// <param name="Market">The index of the market in <see cref="MarginBook.Markets"/>.</param>
/// <param name="Size">The size in tokens, which is positive for a long position and negative for a short one.</param>
/// <param name="EntryPrice">The mean price at which the position was opened, in dollars per token.</param>
public readonly record struct MarginPosition(int Market, double Size, double EntryPrice)
{
    /// <summary>True for a long position.</summary>
    public bool IsLong => Size > 0;
}
