namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A group of identical positions that may be liquidated: a cohort, or an attacker's loan.</summary>
public struct Position
{
    /// <summary>
    /// Position in the liquidation order: 1 for the attacker's loan, 2 for the first cohort, and so on.
    /// </summary>
    public int Number;

    /// <summary>Total collateral, in tokens.</summary>
    public Vec Collateral;

    /// <summary>Total debt.</summary>
    public Vec Debt;

    /// <summary>Debt of a single position.</summary>
    public Vec Size;

    /// <summary>Share of the positions that was closed in full in this tick.</summary>
    public Vec ClosedShare;

    /// <summary>
    /// Paths on which the positions are liquidatable. If there are none, healthier cohorts are skipped.
    /// </summary>
    public Mask IsLiquidatable;
}
