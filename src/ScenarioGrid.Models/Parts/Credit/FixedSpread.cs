namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Closed forms of over-collateralised debt and of liquidations that pay a fixed bonus.</summary>
/// <remarks>
/// <para>Source: aave-v3-core, LiquidationLogic.sol; the rest is algebra on it. b is 1 plus the bonus.</para>
/// </remarks>
public static class FixedSpread
{
    /// <summary>Largest liquidation: closeFactor times the debt, or what the collateral pays for.</summary>
    /// <returns>Debt repaid, tokens seized, and where these are all there are.</returns>
    public static (Vec Repaid, Vec Seized, Mask Exhausts) Largest(
        Vec collateral, Vec price, Vec debt, Vec closeFactor, Vec bonus)
    {
        Vec value = collateral * price, most = closeFactor * debt;
        var exhausts = most * bonus >= value;
        var repaid = Vec.Select(exhausts, value / bonus, most);
        return (repaid, Vec.Select(exhausts, collateral, repaid * bonus / price), exhausts);
    }

    /// <summary>b that never pays more than the position has to give: min(b, 1 + slope (CR - 1)), at least 1.</summary>
    public static Vec DynamicBonus(Vec ratio, double bonus, double slope) =>
        Vec.Clamp(1 + slope * (ratio - 1), 1, bonus);

    /// <summary>Debt a bot repays to reach a ratio when selling costs a share: (r D - C)/(r - 1/(1 - f)).</summary>
    public static Vec RebalanceDown(Vec collateralValue, Vec debt, double ratio, Vec cost) =>
        (ratio * debt - collateralValue) * (1 / (ratio - 1 / (1 - cost)));

    /// <summary>Debt a bot adds, all of it turned into collateral at a cost share, to come down to a ratio.</summary>
    public static Vec RebalanceUp(Vec collateralValue, Vec debt, double ratio, Vec cost) =>
        (collateralValue - ratio * debt) * (1 / (ratio - (1 - cost)));

    /// <summary>Tokens a pool takes until the next brings less than it costs: (sqrt(g b x y / P) - x)/g.</summary>
    public static Vec SellableAtProfit(Vec price, Vec bonus, Vec x, Vec y, Vec gamma) =>
        (Vec.Sqrt(gamma * bonus * x * y / price) - x) / gamma;
}
