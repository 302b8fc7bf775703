using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>
/// Keepers' remaining capacity and running totals for the liquidations of one tick. Money is in units of debt. One unit
/// is the amount of the borrowed token that was worth one dollar at the start.
/// </summary>
public struct LiquidationContext
{
    /// <summary>Paths on which keepers act.</summary>
    public Mask CanAct;

    /// <summary>The blocks in which keepers act.</summary>
    public KeeperRounds Rounds;

    /// <summary>
    /// Collateral ratio below which otherwise healthy positions are also liquidatable (recovery mode).
    /// </summary>
    public Vec RecoveryRatio;

    /// <summary>The value that <see cref="RecoveryRatio"/> would have if the oracle showed the market price.</summary>
    public Vec RecoveryRatioAtMarket;

    /// <summary>Oracle price of the collateral.</summary>
    public Vec Price;

    /// <summary>Market price of the collateral.</summary>
    public Vec MarketPrice;

    /// <summary>Gas cost of one liquidation.</summary>
    public Vec GasCost;

    /// <summary>Number of liquidations that fit into one round.</summary>
    public Vec RoundCapacity;

    /// <summary>Number of liquidations that still fit into this tick's blocks.</summary>
    public Vec RemainingBlockCapacity;

    /// <summary>Tokens paid to keepers.</summary>
    public Vec Sold;

    /// <summary>Tokens seized from borrowers.</summary>
    public Vec Seized;

    /// <summary>Number of positions liquidated.</summary>
    public Vec Positions;

    /// <summary>Total gas cost.</summary>
    public Vec Gas;

    /// <summary>Debt repaid by keepers.</summary>
    public Vec Repaid;

    /// <summary>
    /// Debt that was neither repaid by keepers nor written off, but taken over, for example by an auction, a stability
    /// pool or other borrowers.
    /// </summary>
    public Vec Absorbed;

    /// <summary>Debt written off.</summary>
    public Vec BadDebt;

    /// <summary>Debt that is liquidatable but was not liquidated in this tick.</summary>
    public Vec UnliquidatedDebt;

    /// <summary>Debt of seized positions in excess of the market value of their collateral.</summary>
    public Vec Uncovered;

    /// <summary>Part of keepers' bonus that exceeded the borrowers' equity, so that the lender bears it.</summary>
    public Vec UnpaidBonus;

    /// <summary>Part of <see cref="Seized"/> that belongs to attackers' loans.</summary>
    public Vec SeizedFromAttackers;

    /// <summary>Part of <see cref="ClosedDebt"/> that belongs to attackers' loans.</summary>
    public Vec ClosedAttackerDebt;

    /// <summary>Number of cohorts, counted from the weakest, that may have changed.</summary>
    public int ChangedRows;

    /// <summary>Total debt closed.</summary>
    public readonly Vec ClosedDebt => Repaid + Absorbed + BadDebt;

    /// <summary>Returns the share of a cohort whose liquidations still fit into this tick's blocks.</summary>
    public readonly Vec ShareWithinBlockCapacity(in Position position) =>
        Vec.Min(RemainingBlockCapacity * position.Size / position.Debt, 1);

    /// <summary>
    /// Returns the paths on which a position would be liquidatable if the oracle showed the market price.
    /// </summary>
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
        UnliquidatedDebt += Vec.Where(position.IsLiquidatable, position.Debt - closedDebt);

        // Setting the balances to exactly zero excludes the cohort from all later ticks.
        var isFullyClosed = share >= 1;
        position.ClosedShare = share;
        position.Collateral = Vec.Where(!isFullyClosed, Vec.Max(position.Collateral - seized, 0));
        position.Debt = Vec.Where(!isFullyClosed, Vec.Max(position.Debt - closedDebt, 0));
        return (closedDebt, seized);
    }
}
