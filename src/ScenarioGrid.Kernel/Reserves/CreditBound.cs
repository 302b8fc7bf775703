namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The constraint that ends a loan against new deposits.</summary>
public enum CreditBound
{
    /// <summary>No constraint is known, so the amount is infinite.</summary>
    None,

    /// <summary>The collateral has reached its supply cap.</summary>
    SupplyCap,

    /// <summary>The borrowed reserve has no more cash, and vaults can move in no more.</summary>
    Cash,

    /// <summary>The borrowed asset has reached its borrow cap.</summary>
    BorrowCap,

    /// <summary>The mode has reached its debt cap.</summary>
    DebtCap,
}
