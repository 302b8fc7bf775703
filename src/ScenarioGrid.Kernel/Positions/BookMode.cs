namespace ScenarioGrid.Kernel.Positions;

/// <summary>Terms that replace those of the assets: an e-mode, an isolation mode or a market of a vault.</summary>
/// <param name="Name">The name.</param>
/// <param name="Collateral">The indices of the assets to which the terms apply.</param>
/// <param name="Borrowable">The indices of the assets that are lent in the mode, whatever their own switch.</param>
/// <param name="LoanToValue">The maximum loan-to-value ratio of a new loan, from 0 to 1.</param>
/// <param name="Threshold">The liquidation threshold, from 0 to 1.</param>
/// <param name="Bonus">The liquidation bonus as a share of the debt repaid.</param>
public sealed record BookMode(
    string Name, IReadOnlyList<int> Collateral, IReadOnlyList<int> Borrowable, double LoanToValue, double Threshold,
    double Bonus)
{
    /// <summary>The dollars that count towards <see cref="DebtCap"/>, or null for its accounts' debt.</summary>
    public double? Debt { get; init; }

    /// <summary>The maximum debt in dollars, or null if there is no cap.</summary>
    public double? DebtCap { get; init; }

    /// <summary>True if any asset is collateral or is lent in the mode.</summary>
    public bool HasMembers => Collateral.Count + Borrowable.Count > 0;
}
