namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>A group of identical positions that may be liquidated: a cohort, or an attacker's loan.</summary>
public struct Position
{
    /// <summary>
    /// Position in the liquidation order: 1 for the attacker's loan, 2 for the first cohort, and so on.
    /// </summary>
    public int Number;

    /// <summary>Total collateral in tokens, total debt, and the debt of a single position.</summary>
    public Vec Collateral;
    public Vec Debt;
    public Vec Size;

    /// <summary>
    /// Paths on which the positions are liquidatable. If there are none, healthier cohorts are skipped.
    /// </summary>
    public Mask IsLiquidatable;
}

/// <summary>
/// Keepers' remaining capacity and running totals for the liquidations of one tick. Money is in units of debt.
/// </summary>
public struct LiquidationContext
{
    /// <summary>Paths on which keepers act.</summary>
    public Mask CanAct;

    /// <summary>
    /// Collateral ratio below which otherwise healthy positions are also liquidatable (recovery mode).
    /// </summary>
    public Vec RecoveryRatio;

    /// <summary>The value that <see cref="RecoveryRatio"/> would have if the oracle showed the market price.</summary>
    public Vec RecoveryRatioAtMarket;

    /// <summary>
    /// Oracle price, market price, gas cost per liquidation, and the number of liquidations that still fit into this
    /// tick's blocks.
    /// </summary>
    public Vec Price;
    public Vec MarketPrice;
    public Vec GasCost;
    public Vec RemainingBlockCapacity;

    /// <summary>Tokens paid to keepers, tokens seized, number of positions liquidated, and total gas cost.</summary>
    public Vec Sold;
    public Vec Seized;
    public Vec Positions;
    public Vec Gas;

    /// <summary>
    /// Debt repaid by keepers, debt taken over by other parties, debt written off, and liquidatable debt left open.
    /// </summary>
    public Vec Repaid;
    public Vec Absorbed;
    public Vec BadDebt;
    public Vec Late;

    /// <summary>Debt of seized positions in excess of the market value of their collateral.</summary>
    public Vec Uncovered;

    /// <summary>Seized collateral and closed debt that belong to attackers' loans.</summary>
    public Vec SeizedFromAttackers;
    public Vec ClosedAttackerDebt;

    /// <summary>Total debt closed.</summary>
    public readonly Vec ClosedDebt => Repaid + Absorbed + BadDebt;

    /// <summary>Returns the share of a cohort whose liquidations still fit into this tick's blocks.</summary>
    public readonly Vec ShareWithinBlockCapacity(in Position position) =>
        Vec.Min(RemainingBlockCapacity * position.Size / position.Debt, 1);

    /// <summary>Returns the paths on which a position would be liquidatable if the oracle showed the market
    /// price.</summary>
    public readonly Mask IsLiquidatableAtMarket(Vec collateral, Vec debt, double threshold)
    {
        var value = collateral * MarketPrice;
        return (value * threshold < debt) | (value < debt * RecoveryRatioAtMarket);
    }

    /// <summary>Records the gas cost and block space used to liquidate a number of positions.</summary>
    public void RecordLiquidations(Vec positions)
    {
        Positions += positions;
        Gas += positions * GasCost;
        RemainingBlockCapacity = Vec.Max(RemainingBlockCapacity - positions, 0);
    }

    /// <summary>Seizes a share of a cohort's positions, each position in full.</summary>
    /// <returns>The debt closed and the tokens seized.</returns>
    public (Vec Debt, Vec Tokens) Seize(ref Position position, Vec share)
    {
        var closedDebt = share * position.Debt;
        var seized = share * position.Collateral;
        RecordLiquidations(closedDebt / position.Size);
        Seized += seized;
        Uncovered += Vec.Max(closedDebt - seized * MarketPrice, 0);
        Late += Vec.Where(position.IsLiquidatable, position.Debt - closedDebt);

        // Setting the balances to exactly zero excludes the cohort from all later ticks.
        var isFullyClosed = share >= 1;
        position.Collateral = Vec.Where(!isFullyClosed, Vec.Max(position.Collateral - seized, 0));
        position.Debt = Vec.Where(!isFullyClosed, Vec.Max(position.Debt - closedDebt, 0));
        return (closedDebt, seized);
    }
}
