namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Measures of a lender's collateral at the market price.</summary>
/// <remarks>
/// <para>
/// LTV is the maximum loan-to-value ratio. The purchase price is the lower of the venue's spot price and the market
/// price:
/// </para>
/// <code>
/// idleCollateral     = max(1 - debt / (liquidationThreshold * collateral value), 0)
/// oraclePremiumRatio = max(oracle price / purchase price - 1, 0) * LTV / (1 - LTV)
/// </code>
/// </remarks>
/// <param name="liquidationThreshold">Share of the collateral value that debt may reach.</param>
public sealed class CollateralMeasures(double liquidationThreshold) : Part
{
    /// <summary>Lower bound of 1 - LTV, which avoids a division by zero.</summary>
    private const double MinHaircut = 1e-3;

    /// <summary>Value of all collateral at the market price.</summary>
    [BookSize]
    [Bounds(0)] public Lane<Usd> CollateralValue { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Idle capital: the share of collateral value that is not needed to back debt at the liquidation threshold.
    /// </summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0, 1)] public Lane<Fraction> IdleCollateral { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Oracle premium over the lower of venue and market price, divided by the break-even premium
    /// (1 - LTV) / LTV. Above 1, borrowing and defaulting is profitable.</summary>
    [Bounds(0)] public Lane<Number> OraclePremiumRatio { get; } = Lane.Output<Number>(0, Aggregation.Max);

    /// <summary>Returns the inverse of the break-even oracle premium for a loan-to-value ratio.</summary>
    public static double GetPremiumWeight(double loanToValue) => loanToValue / Math.Max(1 - loanToValue, MinHaircut);

    /// <summary>Publishes the market value of the collateral and its idle share. Both arguments are dollars.</summary>
    public void PublishValue(Vec marketValue, Vec debt, int i)
    {
        var maxDebt = marketValue * liquidationThreshold;
        CollateralValue[i] = marketValue;
        IdleCollateral[i] = Vec.Where(maxDebt > debt, 1 - debt / maxDebt);
    }

    /// <summary>
    /// Publishes <see cref="OraclePremiumRatio"/>. <paramref name="purchasePrice"/> is the lowest price at which the
    /// token can be bought.
    /// </summary>
    public void PublishMispricing(Vec oraclePrice, Vec purchasePrice, Vec loanToValue, int i)
    {
        var premium = Vec.Max(oraclePrice / purchasePrice - 1, 0);
        var haircut = Vec.Max(1 - loanToValue, MinHaircut);
        OraclePremiumRatio[i] = Vec.Where(loanToValue > 0, premium * loanToValue / haircut);
    }
}
