namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>What a protocol fixes for its loans.</summary>
/// <param name="Threshold">Share of the collateral value that debt may reach before liquidation.</param>
/// <param name="LoanToValue">Share of the collateral value that a new loan may reach.</param>
/// <param name="PenaltyPerDebt">What a liquidation takes from its owner, per dollar of debt.</param>
/// <param name="Borrow">Rate of borrowers.</param>
public sealed record LoanRules(double Threshold, double LoanToValue, double PenaltyPerDebt, RateCurve Borrow)
{
    /// <summary>Share of the interest that the protocol keeps, where suppliers have no curve of their own.</summary>
    public double ReserveFactor { get; init; } = 1;

    /// <summary>Rate of suppliers, where it does not follow from that of borrowers.</summary>
    public RateCurve? Supply { get; init; }

    /// <summary>The protocol mints what it lends: cash is room under a ceiling, and holders have its debt.</summary>
    public bool Mints { get; init; }

    /// <summary>Rate of suppliers: a curve of their own, or what borrowers pay, spread over all deposits, less the
    /// share of the reserve.</summary>
    public Vec SupplyAt(Vec utilisation, Vec borrowRate) =>
        Supply?.At(utilisation) ?? borrowRate * utilisation * (1 - ReserveFactor);
}
