namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Equal positions that may be liquidated: those of a cohort, or the loan of an attacker.</summary>
public struct Position
{
    /// <summary>1 for an attacker's loan, 2 for the first cohort.</summary>
    public int Number;

    /// <summary>Tokens and debt of all, and the debt of one.</summary>
    public Vec Collateral, Debt, Size;

    /// <summary>Paths on which they are liquidatable; better ratios are only looked at where any are.</summary>
    public Mask Under;
}

/// <summary>What keepers can still do in a tick, and what they have done; money in units of debt.</summary>
public struct Desk
{
    /// <summary>Paths on which keepers act.</summary>
    public Mask CanAct;

    /// <summary>Ratio below which sound positions may be taken too.</summary>
    public Vec Ratio;

    /// <summary>The value that <see cref="Ratio"/> would have if the oracle showed the market price.</summary>
    public Vec RatioAtMarket;

    /// <summary>Oracle price and that of the market, gas of one liquidation, and how many still fit into
    /// blocks.</summary>
    public Vec Price, MarketPrice, GasCost, Slots;

    /// <summary>Tokens that go to keepers, tokens taken from positions, positions liquidated, and their gas.</summary>
    public Vec Sold, Seized, Positions, Gas;

    /// <summary>Debt that keepers repay, that others take over, that is lost, and that is late.</summary>
    public Vec Repaid, Absorbed, BadDebt, Late;

    /// <summary>What positions that are taken out owed above the market value of their collateral.</summary>
    public Vec Uncovered;

    /// <summary>The part of attackers' loans in what is seized and gone.</summary>
    public Vec SeizedOfAttacks, GoneOfAttacks;

    /// <summary>All debt that has left the book.</summary>
    public readonly Vec Gone => Repaid + Absorbed + BadDebt;

    /// <summary>Share of a cohort whose liquidations still fit into blocks.</summary>
    public readonly Vec Room(in Position q) => Vec.Min(Slots * q.Size / q.Debt, 1);

    /// <summary>Returns the paths on which a position would be liquidatable if the oracle showed the market
    /// price.</summary>
    public readonly Mask IsLiquidatableAtMarket(Vec collateral, Vec debt, double threshold)
    {
        var value = collateral * MarketPrice;
        return (value * threshold < debt) | (value < debt * RatioAtMarket);
    }

    /// <summary>Counts positions that are liquidated: their gas, and their place in blocks.</summary>
    public void Count(Vec positions)
    {
        Positions += positions;
        Gas += positions * GasCost;
        Slots = Vec.Max(Slots - positions, 0);
    }

    /// <summary>Takes a share of the positions of a cohort out of the book, each as a whole.</summary>
    /// <returns>Debt and tokens taken.</returns>
    public (Vec Debt, Vec Tokens) TakeOut(ref Position q, Vec share)
    {
        Vec gone = share * q.Debt, taken = share * q.Collateral;
        Count(gone / q.Size);
        Seized += taken;
        Uncovered += Vec.Max(gone - taken * MarketPrice, 0);
        Late += Vec.Where(q.Under, q.Debt - gone);

        // Ending at exactly nothing keeps the cohort out of all later ticks.
        var ends = share >= 1;
        q.Collateral = Vec.Where(!ends, Vec.Max(q.Collateral - taken, 0));
        q.Debt = Vec.Where(!ends, Vec.Max(q.Debt - gone, 0));
        return (gone, taken);
    }
}
