namespace ScenarioGrid.Models.Oracles;

/// <summary>The loans that the author of a false price takes from the lenders that read it, and never repays.</summary>
/// <remarks>
/// <code>
/// loan per token = LTV * the lender's price
/// pledged        = min(lendable / loan per token, room under the supply cap)     if loan per token > market price
/// </code>
/// <para>
/// The attacker is assumed to have any amount of collateral at the market price. The lenders bear the bad debt. A
/// lender that is paused lends once it reopens, if the price is still false.
/// </para>
/// </remarks>
public sealed class FalsePriceLoans : Part
{
    /// <summary>Amount that each lender can lend.</summary>
    public LaneList<Usd> Lendable { get; } = Lane.Inputs<Usd>("lenders.lendable", fallback: 0);

    /// <summary>Loan-to-value ratio that each lender offers.</summary>
    public LaneList<Fraction> BorrowLimit { get; } = Lane.Inputs<Fraction>("lenders.borrowLimit", fallback: 0);

    /// <summary>Collateral that each lender still accepts.</summary>
    public LaneList<Token> SupplyRoom { get; } = Lane.Inputs<Token>("lenders.supplyRoom", fallback: 0);

    /// <summary>Price at which each lender valued the collateral in the previous tick.</summary>
    public LaneList<UsdPerToken> PledgePrice { get; } = Lane.Inputs<UsdPerToken>("lenders.pledgePrice", fallback: 0);

    /// <summary>Collateral pledged to each lender in this tick.</summary>
    public LaneList<Token> Pledge { get; } = Lane.Pushes<Token>("lenders.attackCollateral");

    /// <summary>Loan requested from each lender in this tick.</summary>
    public LaneList<Usd> Request { get; } = Lane.Pushes<Usd>("lenders.attackDebt");

    /// <summary>True while the published price is a false one.</summary>
    public FlagLane IsFalse { get; } = FlagLane.State();

    /// <summary>Returns the amount that all lenders can lend.</summary>
    public Vec SumLendable(int i)
    {
        var total = Vec.Zero;
        for (var lender = 0; lender < Lendable.Count; lender++)
        {
            total += Lendable[lender][i];
        }

        return total;
    }

    /// <summary>Borrows on the paths where the price is false.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="isFalse">The paths on which the price of this tick is false.</param>
    /// <param name="published">The oracle's price in the previous tick and in this one.</param>
    /// <param name="marketPrice">The price at which the attacker buys collateral.</param>
    public void Step(int i, Mask isFalse, (Vec Previous, Vec Current) published, Vec marketPrice)
    {
        var acts = isFalse | IsFalse[i];
        IsFalse[i] = isFalse;
        for (var lender = 0; lender < Lendable.Count && acts.Any; lender++)
        {
            // A lender that reads the price through another oracle shows only in the next tick what arrives.
            var followsOracle = Vec.Equal(PledgePrice[lender][i], published.Previous);
            var price = Vec.Select(followsOracle, published.Current, PledgePrice[lender][i]);
            var perToken = BorrowLimit[lender][i] * price;
            var tokens = Vec.Min(Lendable[lender][i] / perToken, SupplyRoom[lender][i]);
            Pledge[lender][i] = Vec.Where(isFalse & (perToken > marketPrice), tokens);
            Request[lender][i] = Pledge[lender][i] * perToken;
        }
    }
}
