using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>The difference between a reduced book and the full book under random shocks.</summary>
/// <remarks>
/// <code>
/// error = mean |reduced - full| / max(mean full, 0.01 % of the book's debt)
/// </code>
/// <para>The means are taken over 1,024 joint shocks that were not used to group the accounts. The lower bound of the
/// divisor prevents a large relative error in a negligible amount.</para>
/// </remarks>
/// <param name="LiquidatableDebt">The relative error of the debt of accounts with a health factor below 1.</param>
/// <param name="DebtAboveCollateral">The relative error of the debt in excess of each account's collateral.</param>
public readonly record struct ReductionError(double LiquidatableDebt, double DebtAboveCollateral)
{
    private const double NegligibleDebtShare = 1e-4;

    /// <summary>The errors above which a campaign gets a warning.</summary>
    public static ReductionError Tolerance { get; } = new(0.02, 0.015);

    /// <summary>True if neither error exceeds <see cref="Tolerance"/>.</summary>
    public bool IsAcceptable =>
        LiquidatableDebt <= Tolerance.LiquidatableDebt && DebtAboveCollateral <= Tolerance.DebtAboveCollateral;

    /// <summary>Compares two books with the same assets.</summary>
    /// <param name="full">The original accounts.</param>
    /// <param name="reduced">The merged rows.</param>
    /// <param name="debt">The total debt in dollars.</param>
    /// <param name="shocks">Shocks that were not used to group the accounts.</param>
    internal static ReductionError Measure(PositionBook full, PositionBook reduced, double debt, JointShocks shocks)
    {
        var exact = SumLosses(full, shocks);
        var merged = SumLosses(reduced, shocks);
        var floor = NegligibleDebtShare * debt;
        return new ReductionError(
            Compare(exact.Liquidatable, merged.Liquidatable, floor),
            Compare(exact.AboveCollateral, merged.AboveCollateral, floor));
    }

    private static (double[] Liquidatable, double[] AboveCollateral) SumLosses(PositionBook book, JointShocks shocks)
    {
        var liquidatable = new double[JointShocks.Count];
        var aboveCollateral = new double[JointShocks.Count];
        var liquidatableGroups = MemoryMarshal.Cast<double, Vector256<double>>(liquidatable.AsSpan());
        var aboveCollateralGroups = MemoryMarshal.Cast<double, Vector256<double>>(aboveCollateral.AsSpan());
        var values = new ShockedValues();
        var debts = values.Debt.AsSpan(0, JointShocks.Groups);
        var collaterals = values.Collateral.AsSpan(0, JointShocks.Groups);
        var limits = values.LiquidationLimit.AsSpan(0, JointShocks.Groups);
        foreach (var account in book.Accounts)
        {
            shocks.Evaluate(account, values);
            for (var group = 0; group < JointShocks.Groups; group++)
            {
                var debt = debts[group];
                var collateral = collaterals[group];
                liquidatableGroups[group] += debt & Vector256.LessThan(limits[group], debt);
                aboveCollateralGroups[group] += (debt - collateral) & Vector256.LessThan(collateral, debt);
            }
        }

        return (liquidatable, aboveCollateral);
    }

    /// <summary>Returns the mean absolute error over the larger of the mean exact value and a floor.</summary>
    internal static double Compare(double[] exact, double[] merged, double floor)
    {
        var total = 0.0;
        var deviation = 0.0;
        for (var shock = 0; shock < exact.Length; shock++)
        {
            total += exact[shock];
            deviation += Math.Abs(merged[shock] - exact[shock]);
        }

        return deviation == 0 ? 0 : deviation / Math.Max(total, floor * exact.Length);
    }
}
