using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Action that borrowers take to avoid liquidation.</summary>
public enum BorrowerPolicy
{
    /// <summary>No action.</summary>
    Passive,

    /// <summary>Add collateral bought with their own cash.</summary>
    TopUp,

    /// <summary>Repay debt with their own cash.</summary>
    Repay,

    /// <summary>
    /// An automation bot keeps the collateral ratio within a band. It sells collateral to repay debt, and borrows to
    /// buy more collateral.
    /// </summary>
    Band,

    /// <summary>Repay debt by selling collateral at the venue, and never borrow more.</summary>
    Sell,
}

/// <summary>The prices and limits that borrowers face in a tick, and their transactions in it.</summary>
/// <remarks>
/// Money is in units of debt. One unit is the amount of the borrowed token that was worth one dollar at the start.
/// </remarks>
public struct BorrowerActions
{
    /// <summary>Oracle price of the collateral, which decides the health of a position.</summary>
    public Vec Price;

    /// <summary>Market price of the collateral, at which borrowers trade.</summary>
    public Vec MarketPrice;

    /// <summary>Dollar price of a unit of debt.</summary>
    public Vec DebtUnitPrice;

    /// <summary>Origination fee rate.</summary>
    public Vec LoanFee;

    /// <summary>Cash available to borrow.</summary>
    public Vec Cash;

    /// <summary>Remaining capacity under the supply cap, valued at the oracle price.</summary>
    public Vec SupplyCapacity;

    /// <summary>Tokens of collateral that the protocol could pay out before these transactions.</summary>
    public Vec CollateralCash = double.PositiveInfinity;

    /// <summary>Token reserve of a constant-product pool as deep as the venue, after the sales so far.</summary>
    public Vec BaseReserve;

    /// <summary>Quote reserve of that pool. It is 0 while the venue is down.</summary>
    public Vec QuoteReserve;

    /// <summary>One minus the venue's fee.</summary>
    public Vec FeeFactor;

    /// <summary>Tokens pledged as collateral.</summary>
    public Vec Pledged;

    /// <summary>Tokens withdrawn from collateral.</summary>
    public Vec Withdrawn;

    /// <summary>Debt repaid.</summary>
    public Vec Repaid;

    /// <summary>Debt borrowed.</summary>
    public Vec Borrowed;

    /// <summary>Origination fees paid.</summary>
    public Vec Fees;

    /// <summary>Cost of swaps.</summary>
    public Vec SwapCost;

    /// <summary>Bids at the venue before these transactions. Their ladder limits the sales to the pool.</summary>
    internal ExpectedBids Bids;

    /// <summary>Tokens sold to the pool so far.</summary>
    private Vec _sold;

    /// <summary>Creates a record without transactions, for a protocol that can pay out all its collateral.</summary>
    public BorrowerActions()
    {
    }

    /// <summary>Tokens of collateral that borrowers can still withdraw.</summary>
    public readonly Vec Withdrawable => Vec.Max(CollateralCash + Pledged - Withdrawn, 0);

    /// <summary>Oracle price divided by market price.</summary>
    public readonly Vec OraclePremium => Price / MarketPrice;

    /// <summary>Returns the paths on which an owner has both a reason and the means to defend a position.</summary>
    /// <remarks>The position must have equity at the market price. An owner who defends with cash also gives up when
    /// the oracle would still show the position as insolvent after all the cash is spent.</remarks>
    public readonly Mask IsWorthRescuing(BorrowerPolicy policy, Vec collateral, Vec debt, Vec cash, double swapCost)
    {
        var canAct = (cash > 0) & HasEquity(collateral, debt, swapCost);
        var cashAtOracle = policy == BorrowerPolicy.TopUp ? cash * OraclePremium : cash;
        return policy == BorrowerPolicy.Band ? canAct : canAct & (collateral * Price + cashAtOracle > debt);
    }

    /// <summary>Returns the paths on which selling the collateral at the market price would repay the debt.</summary>
    public readonly Mask HasEquity(Vec collateral, Vec debt, double swapCost) =>
        collateral * MarketPrice * (1 - swapCost) > debt;

    /// <summary>
    /// Returns the cash that raises a position to a collateral ratio, if sales at the venue's marginal price provide
    /// the given share of the whole repayment.
    /// </summary>
    public readonly Vec CashToReach(Vec ratio, Vec collateral, Vec debt, double saleShare)
    {
        if (saleShare >= 1)
        {
            return 0;
        }

        var gap = Vec.Max(ratio * debt - collateral * Price, 0);
        var gainPerRepayment = ratio - saleShare * Price * BaseReserve / (FeeFactor * QuoteReserve);
        var cashAlone = gap / ratio;
        var cash = Vec.Min((1 - saleShare) * gap / gainPerRepayment, cashAlone);
        return Vec.Select(gainPerRepayment > 0, cash, cashAlone);
    }

    /// <summary>
    /// Sells the collateral whose proceeds raise a position to a collateral ratio, and moves the venue's reserves. If
    /// the venue is too shallow, it sells the amount that comes closest. It sells nothing if that lowers the ratio.
    /// </summary>
    /// <remarks>
    /// With reserves x and y and fee factor g, the amount q is the smaller root of
    /// (collateral - q) * Price = ratio * (debt - g * q * y / (x + g * q)).
    /// </remarks>
    public (Vec Tokens, Vec Proceeds) SellToReach(Mask sells, Vec ratio, Vec collateral, Vec debt)
    {
        var gap = ratio * debt - collateral * Price;
        var slope = FeeFactor * (ratio * QuoteReserve - gap) - Price * BaseReserve;
        var discriminant = slope * slope - 4 * Price * FeeFactor * gap * BaseReserve;
        var root = 2 * gap * BaseReserve / (slope + Vec.Sqrt(discriminant));
        var closest = FixedSpread.SellableAtProfit(Price, ratio, BaseReserve, QuoteReserve, FeeFactor);
        var wanted = Vec.Select((slope > 0) & (discriminant >= 0), root, closest);
        var tokens = Bids.LimitSale(Vec.Min(wanted, Vec.Min(collateral, Withdrawable)), _sold, Price / ratio);
        var poolProceeds = ConstantProduct.AmountOut(tokens, BaseReserve, QuoteReserve, FeeFactor);
        var proceeds = Bids.LimitProceeds(poolProceeds, tokens, _sold);
        sells &= (gap > 0) & (tokens > 0) & (QuoteReserve > 0) & (proceeds * collateral > tokens * debt);
        tokens = Vec.Where(sells, tokens);
        proceeds = Vec.Where(sells, proceeds);
        BaseReserve += FeeFactor * tokens;
        QuoteReserve -= Vec.Where(sells, poolProceeds);
        _sold += tokens;
        return (tokens, proceeds);
    }

    /// <summary>Returns the share of its oracle value that collateral loses when it is sold in the market.</summary>
    public readonly Vec SaleCostAtOracle(double swapCost) => 1 - (1 - swapCost) / OraclePremium;

    /// <summary>
    /// Returns the loan that lowers a position to a target collateral ratio when the loan is spent on more collateral.
    /// </summary>
    /// <returns>Infinity where the oracle is so high that each purchase supports a larger loan than it cost.</returns>
    public readonly Vec LoanToReach(Vec ratio, Vec oracleValue, Vec debt, double swapCost)
    {
        var valuePerLoan = (1 - swapCost) * OraclePremium;
        var loan = FixedSpread.RebalanceUp(oracleValue, debt, ratio, 1 - valuePerLoan);
        return Vec.Select(valuePerLoan < ratio, loan, double.PositiveInfinity);
    }
}
