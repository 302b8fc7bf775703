namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>The loans that a lender offers against one collateral, grouped by their LTV in descending order.</summary>
/// <remarks>Loans of assets that follow the collateral's price are left out, because they cause no loss.</remarks>
internal sealed class LoanTiers : Part
{
    /// <summary>The number of tiers. The last one includes any loans at still lower LTVs.</summary>
    public const int Count = 8;

    /// <summary>Loan-to-value ratio of each tier of loans against the attackAsset.</summary>
    [Bounds(0, 1)] public Lane<Fraction> TierLimits { get; } = Lane.Output<Fraction>(rows: Count);

    /// <summary>Amount that can be borrowed in each tier while borrowLimit is above 0.</summary>
    [Bounds(0)] public Lane<Usd> TierLoans { get; } = Lane.Output<Usd>(rows: Count);
}
