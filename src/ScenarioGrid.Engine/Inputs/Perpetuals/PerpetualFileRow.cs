using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The meaning of the dollar amount that backs a position in a file.</summary>
internal enum Backing
{
    /// <summary>The position's own collateral, excluding its unrealised profit.</summary>
    Collateral,

    /// <summary>The position's own collateral plus its unrealised profit.</summary>
    Equity,

    /// <summary>The equity that all cross-margined positions of the account share.</summary>
    AccountValue,

    /// <summary>No amount. The equity of the isolated position follows from its liquidation price.</summary>
    LiquidationPrice,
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

    /// <summary>The market value of the tokens among the margin.</summary>
    public double TokenCollateral { get; init; }

    /// <summary>True if the collateral stands beside an unrealised profit, which it may include.</summary>
    public bool MayIncludeProfit { get; init; }

    /// <summary>The unsigned dollar value at the mark price.</summary>
    public double Value => Math.Abs(Size) * MarkPrice;

    /// <summary>The liquidation price that the exchange reports, or null.</summary>
    public double? LiquidationPrice { get; init; }

    /// <summary>Returns the equity of the position's account at the mark prices of the file.</summary>
    /// <param name="market">The terms of the position's market.</param>
    public double GetEquity(MarginMarket market) => (Backing, LiquidationPrice) switch
    {
        (Backing.Collateral, _) => Amount + Size * (MarkPrice - EntryPrice),
        (Backing.LiquidationPrice, { } price) =>
            Size * (MarkPrice - price) + market.GetMaintenanceMargin(Math.Abs(Size) * price),
        _ => Amount,
    };
}
