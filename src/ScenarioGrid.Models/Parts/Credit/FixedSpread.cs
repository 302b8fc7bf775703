namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Amounts of a fixed-spread liquidation.</summary>
/// <param name="Repaid">Debt repaid.</param>
/// <param name="Seized">Tokens seized.</param>
/// <param name="Exhausts">Paths on which all the collateral is seized.</param>
internal readonly record struct LiquidationAmounts(Vec Repaid, Vec Seized, Mask Exhausts);

/// <summary>Closed-form expressions for over-collateralised debt and for liquidations that pay a fixed bonus.</summary>
/// <remarks>
/// <para>
/// Source: aave-v3-core, LiquidationLogic.sol. The other formulas follow from it algebraically. b is 1 plus the bonus.
/// </para>
/// </remarks>
internal static class FixedSpread
{
    /// <summary>
    /// Computes the largest allowed liquidation: closeFactor times the debt, limited by the collateral.
    /// </summary>
    public static LiquidationAmounts ComputeMaxLiquidation(
        Vec collateral, Vec price, Vec debt, Vec closeFactor, Vec bonus)
    {
        var value = collateral * price;
        var maxRepayment = closeFactor * debt;
        var exhausts = maxRepayment * bonus >= value;
        var repaid = Vec.Select(exhausts, value / bonus, maxRepayment);
        return new LiquidationAmounts(repaid, Vec.Select(exhausts, collateral, repaid * bonus / price), exhausts);
    }

    /// <summary>
    /// Returns a bonus factor that the position's equity can pay: min(b, 1 + slope (CR - 1)), and at least 1.
    /// </summary>
    public static Vec DynamicBonus(Vec ratio, double bonus, double slope) =>
        Vec.Clamp(1 + slope * (ratio - 1), 1, bonus);

    /// <summary>
    /// Returns the debt to repay from collateral sales to reach ratio r at swap cost f: (r D - C)/(r - 1/(1 - f)).
    /// </summary>
    public static Vec RebalanceDown(Vec collateralValue, Vec debt, double ratio, Vec cost) =>
        (ratio * debt - collateralValue) * (1 / (ratio - 1 / (1 - cost)));

    /// <summary>
    /// Returns the debt to add and swap into collateral, at the given cost, to lower a position to a ratio.
    /// </summary>
    public static Vec RebalanceUp(Vec collateralValue, Vec debt, double ratio, Vec cost) =>
        (collateralValue - ratio * debt) * (1 / (ratio - (1 - cost)));

    /// <summary>
    /// Returns the tokens that can be sold to a constant-product pool before the marginal proceeds fall below the cost:
    /// (sqrt(g b x y / P) - x)/g.
    /// </summary>
    public static Vec SellableAtProfit(Vec price, Vec bonus, Vec x, Vec y, Vec gamma) =>
        (Vec.Sqrt(gamma * bonus * x * y / price) - x) / gamma;
}
