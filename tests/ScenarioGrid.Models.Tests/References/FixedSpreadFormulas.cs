using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>The amounts of one fixed-spread liquidation.</summary>
/// <param name="Repaid">Debt repaid by the liquidator, in dollars.</param>
/// <param name="Seized">Collateral taken from the borrower, in tokens.</param>
/// <param name="Fee">Part of the seized collateral that the protocol keeps, in tokens.</param>
/// <param name="BadDebt">Debt left with no collateral behind it, in dollars.</param>
internal readonly record struct Seizure(double Repaid, double Seized, double Fee, double BadDebt);

/// <summary>
/// Closed-form results for over-collateralised debt, with which tests compare the models. The parameter named bonus is
/// a factor: 1 plus the liquidation bonus.
/// </summary>
internal static class FixedSpreadFormulas
{
    /// <summary>Returns the health factor, collateral * price * liquidation threshold / debt.</summary>
    public static double Health(double collateral, double price, double threshold, double debt) =>
        collateral * price * threshold / debt;

    /// <summary>
    /// Returns the share of the debt that one liquidation may repay. It is the partial share above the given health
    /// factor, and the full share otherwise.
    /// </summary>
    public static double CloseFactor(double health, double partial, double full, double fullAtHealth) =>
        health > fullAtHealth ? partial : full;

    /// <summary>Returns the largest liquidation of a position, using the code that the lending market runs.</summary>
    public static Seizure Largest(
        double collateral, double price, double debt, double closeFactor, double bonus, double protocolFee)
    {
        var (repay, seize, exhausts) = FixedSpread.ComputeMaxLiquidation(collateral, price, debt, closeFactor, bonus);
        var repaid = repay[0];
        var seized = seize[0];
        return new Seizure(
            repaid, seized, protocolFee * (seized - seized / bonus), exhausts.All ? Math.Max(debt - repaid, 0) : 0);
    }

    /// <summary>
    /// Returns the bad debt that remains after fully liquidating a position whose collateral does not cover the debt
    /// and the bonus.
    /// </summary>
    public static double ToxicLoss(double collateralValue, double debt, double bonus) =>
        Math.Max(debt - collateralValue / bonus, 0);
}
