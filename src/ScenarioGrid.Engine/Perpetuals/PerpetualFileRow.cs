namespace ScenarioGrid.Engine.Perpetuals;

/// <summary>The meaning of the dollar amount that backs a position in a file.</summary>
internal enum Backing
{
    /// <summary>The position's own collateral, excluding its unrealised profit.</summary>
    Collateral,

    /// <summary>The position's own collateral plus its unrealised profit.</summary>
    Equity,

    /// <summary>The equity that all cross-margined positions of the account share.</summary>
    AccountValue,
}

/// <summary>One open position in a file of perpetual positions.</summary>
/// <param name="Line">The line in the file.</param>
/// <param name="Account">The account's identifier.</param>
/// <param name="Market">The market's name, or an empty text if the file has no such column.</param>
internal sealed record PerpetualFileRow(int Line, string Account, string Market)
{
    /// <summary>The size in tokens, which is negative for a short position.</summary>
    public required double Size { get; init; }

    /// <summary>The mean entry price in dollars per token.</summary>
    public required double EntryPrice { get; init; }

    /// <summary>The mark price in dollars per token.</summary>
    public required double MarkPrice { get; init; }

    /// <summary>The meaning of <see cref="Amount"/>.</summary>
    public required Backing Backing { get; init; }

    /// <summary>The dollars that back the position.</summary>
    public required double Amount { get; init; }

    /// <summary>The unsigned dollar value at the mark price.</summary>
    public double Value => Math.Abs(Size) * MarkPrice;
}
