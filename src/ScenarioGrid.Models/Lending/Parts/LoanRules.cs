using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The way in which a pool accounts for bad debt that no fund covers.</summary>
public enum BadDebtRule
{
    /// <summary>The debt is removed. Depositors keep their claims, and their rate does not reflect the loss.</summary>
    WrittenOff,

    /// <summary>The debt stays on the books. It accrues interest and counts in the utilisation.</summary>
    Retained,

    /// <summary>The debt becomes a deficit. Depositors keep their claims, and the deficit lowers their rate.</summary>
    Deficit,

    /// <summary>The debt is deducted from all deposits at once.</summary>
    Socialised,
}

/// <summary>Risk parameters and interest rate curves that a protocol sets for its loans.</summary>
/// <param name="Threshold">Share of the collateral value that debt may reach before liquidation.</param>
/// <param name="LoanToValue">Share of the collateral value that a new loan may reach.</param>
/// <param name="PenaltyPerDebt">Borrower's loss from a liquidation, per dollar of debt.</param>
/// <param name="Borrow">Borrow rate curve.</param>
public sealed record LoanRules(double Threshold, double LoanToValue, double PenaltyPerDebt, RateCurve Borrow)
{
    /// <summary>The threshold for which a synthetic book was built.</summary>
    public double BookThreshold { get; init; } = Threshold;

    /// <summary>The most collateral that a liquidator gains, per dollar of the debt that it repays.</summary>
    public double MaxBonus { get; init; } = PenaltyPerDebt;

    /// <summary>
    /// Share of interest that the protocol keeps. It applies only if there is no separate supply rate curve.
    /// </summary>
    public double ReserveFactor { get; init; } = 1;

    /// <summary>Supply rate curve, or null if the supply rate follows from the borrow rate.</summary>
    public RateCurve? Supply { get; init; }

    /// <summary>
    /// True if the protocol mints the token it lends. Cash is then the unused debt ceiling, and the token's holders
    /// take the place of depositors.
    /// </summary>
    public bool MintsBorrowedToken { get; init; }

    /// <summary>
    /// Ratio of all collateral to all debt below which no new loan may take the protocol, or 0. A loan that has this
    /// ratio itself is always allowed.
    /// </summary>
    public double MinTotalRatio { get; init; }

    /// <summary>True if borrowers have taken the cash up to the kink of the borrow rate at the start.</summary>
    public bool StartsAtKink { get; init; }

    /// <summary>Order in which keepers take liquidatable accounts.</summary>
    public KeeperPriority KeeperPriority { get; init; } = KeeperPriority.Weakest;

    /// <summary>Treatment of bad debt that no fund covers.</summary>
    public BadDebtRule BadDebt { get; init; }

    /// <summary>True if the protocol can keep a share of the liquidation bonus.</summary>
    public bool HasProtocolFee { get; init; }

    /// <summary>
    /// Collateral that the protocol can pay out at the start, in dollars. It is <see cref="Quantity.None"/> if
    /// collateral is never lent out.
    /// </summary>
    public double CollateralCash { get; init; } = Quantity.None;

    /// <summary>Returns the paths on which a position can be liquidated.</summary>
    /// <param name="value">Value of the collateral at the oracle price, in units of debt.</param>
    /// <param name="debt">Debt.</param>
    /// <param name="recoveryRatio">Collateral ratio below which healthy positions are also liquidatable, or 0.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Mask IsLiquidatable(Vec value, Vec debt, Vec recoveryRatio) =>
        (value * Threshold < debt) | (value < debt * recoveryRatio);

    /// <summary>
    /// Returns the supply rate. Without a separate curve, it is the interest paid by borrowers, spread over all
    /// deposits, less the reserve factor.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vec SupplyRateAt(Vec utilisation, Vec borrowRate) =>
        Supply?.At(utilisation) ?? borrowRate * utilisation * (1 - ReserveFactor);
}
