using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The debt at risk in one state of prices and thresholds, if no borrower acts.</summary>
/// <param name="LiquidatableDebt">The whole debt of the accounts with a health factor below 1, in dollars.</param>
/// <param name="DebtAboveCollateral">The sum of each account's debt in excess of its collateral, in dollars.</param>
/// <param name="LiquidatableAccounts">The number of accounts with a health factor below 1.</param>
public readonly record struct DebtAtRisk(double LiquidatableDebt, double DebtAboveCollateral, int LiquidatableAccounts)
{
    /// <summary>Returns the sum with one more account.</summary>
    internal DebtAtRisk Add(AccountValue account) => account.IsLiquidatable
        ? new DebtAtRisk(
            LiquidatableDebt + account.Debt,
            DebtAboveCollateral + account.DebtAboveCollateral,
            LiquidatableAccounts + 1)
        : this;
}
