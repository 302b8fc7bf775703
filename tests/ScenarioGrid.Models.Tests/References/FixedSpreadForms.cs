using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>What one liquidation at a fixed spread moves.</summary>
/// <param name="Repaid">Debt repaid by the liquidator, in dollars.</param>
/// <param name="Seized">Collateral taken from the borrower, in tokens.</param>
/// <param name="Fee">Part of the seized collateral that the protocol keeps, in tokens.</param>
/// <param name="BadDebt">Debt left with no collateral behind it, in dollars.</param>
internal readonly record struct Seizure(double Repaid, double Seized, double Fee, double BadDebt);

/// <summary>Closed forms of over-collateralised debt that hold models to account; b is 1 plus the bonus.</summary>
internal static class FixedSpreadForms
{
    /// <summary>Collateral times price times liquidation threshold, over debt.</summary>
    public static double Health(double collateral, double price, double threshold, double debt) =>
        collateral * price * threshold / debt;

    /// <summary>Share of a debt one liquidation may repay: the partial one above a health, all of it at or
    /// below.</summary>
    public static double CloseFactor(double health, double partial, double full, double fullAtHealth) =>
        health > fullAtHealth ? partial : full;

    /// <summary>Largest liquidation of a position, as the market makes it.</summary>
    public static Seizure Largest(
        double collateral, double price, double debt, double closeFactor, double bonus, double protocolFee)
    {
        var (repay, seize, exhausts) = FixedSpread.Largest(collateral, price, debt, closeFactor, bonus);
        var (repaid, seized) = (repay[0], seize[0]);
        return new Seizure(
            repaid, seized, protocolFee * (seized - seized / bonus), exhausts.All ? Math.Max(debt - repaid, 0) : 0);
    }

    /// <summary>Bad debt when a position worth less than b times its debt is liquidated to the end: D - C P /
    /// b.</summary>
    public static double ToxicLoss(double collateralValue, double debt, double bonus) =>
        Math.Max(debt - collateralValue / bonus, 0);
}
