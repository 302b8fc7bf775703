using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The descriptions of the terms of a mode, which campaigns set under modes.NAME.</summary>
internal sealed record ModeTerms
{
    /// <summary>Share of the collateral's value that a new loan may reach in the mode.</summary>
    [RiskTerm(Looser.Higher, BookTerm.Ltv, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public double Ltv { get; init; }

    /// <summary>Share of the collateral's value that debt may reach in the mode before liquidation.</summary>
    [RiskTerm(Looser.Higher, BookTerm.LiquidationThreshold, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public double LiquidationThreshold { get; init; }

    /// <summary>Liquidation bonus in the mode, as a share of the debt repaid.</summary>
    public double LiquidationBonus { get; init; }

    /// <summary>Maximum debt in the mode: an isolation ceiling, or a vault's cap for one market.</summary>
    [RiskTerm(Looser.Higher, BookTerm.DebtCap, IsBound = true, UsedIf = nameof(FillDebtCap))]
    public double DebtCap { get; init; }

    /// <summary>
    /// True if the accounts in the mode grow until they owe its debtCap. It is the default if the campaign writes that
    /// cap.
    /// </summary>
    public bool FillDebtCap { get; init; }

    /// <summary>True if the mode's terms apply to the asset.</summary>
    [RiskTerm(Looser.Higher, BookTerm.Collateral, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public bool Collateral { get; init; }

    /// <summary>True if the asset is lent in the mode.</summary>
    [RiskTerm(Looser.Higher, BookTerm.Borrowable, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public bool Borrowable { get; init; }
}
