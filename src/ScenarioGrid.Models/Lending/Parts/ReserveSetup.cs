namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The terms and initial balances of one asset's reserve, in dollars at the book's prices.</summary>
/// <param name="Asset">Index of the asset.</param>
/// <param name="Factor">Index of its price factor.</param>
/// <param name="Rules">The lender's rules with the reserve's own rates.</param>
internal sealed record ReserveSetup(int Asset, int Factor, LoanRules Rules)
{
    /// <summary>The amount that the reserve holds.</summary>
    public double Cash { get; init; }

    /// <summary>The amount that attackers can have vaults move in.</summary>
    public double Reallocatable { get; init; }

    /// <summary>All loans, including <see cref="UnlistedDebt"/>.</summary>
    public double Debt { get; init; }

    /// <summary>Loans of accounts that the book omits. They pay interest and are never liquidated.</summary>
    public double UnlistedDebt { get; init; }

    /// <summary>The deposits that back loans.</summary>
    public double Collateral { get; init; }

    /// <summary>The most that the simulated accounts may owe. It may be infinite.</summary>
    public double BorrowCap { get; init; }

    /// <summary>The protocol's cap on the loans of all accounts, to which a cut applies.</summary>
    public double StatedBorrowCap { get; init; }

    /// <summary>True if the asset has loans or is offered for them. Only then does it count in the totals.</summary>
    public bool IsLent { get; init; }

    /// <summary>True if collateral is part of the cash, which then limits seizures.</summary>
    public bool HoldsCollateral { get; init; }

    /// <summary>True if the reserve accepts no deposits.</summary>
    public bool IsFrozen { get; init; }

    /// <summary>True if a guardian's freeze closes the reserve.</summary>
    public bool IsGuarded { get; init; }

    /// <summary>The amount owed to depositors.</summary>
    public double Deposits => Cash + Debt;
}
