namespace ScenarioGrid.Kernel.Positions;

/// <summary>A term of an asset or a mode that governance can change.</summary>
public enum BookTerm
{
    /// <summary>The maximum number of tokens that may be supplied.</summary>
    SupplyCap,

    /// <summary>The maximum number of tokens that may be borrowed.</summary>
    BorrowCap,

    /// <summary>The maximum debt of a mode, in dollars.</summary>
    DebtCap,

    /// <summary>The maximum loan-to-value ratio of a new loan.</summary>
    Ltv,

    /// <summary>The liquidation threshold.</summary>
    LiquidationThreshold,

    /// <summary>The liquidation bonus.</summary>
    LiquidationBonus,

    /// <summary>The protocol's share of the liquidation bonus.</summary>
    ProtocolFee,

    /// <summary>Whether deposits and loans are stopped.</summary>
    Frozen,

    /// <summary>Whether the asset is lent, in a mode or outside all modes.</summary>
    Borrowable,

    /// <summary>Whether a mode's terms apply to the asset.</summary>
    Collateral,

    /// <summary>The borrow rate at a utilisation of 0.</summary>
    RateBase,

    /// <summary>The utilisation at which the slope of the borrow rate changes.</summary>
    RateKink,

    /// <summary>The rise of the borrow rate up to the kink.</summary>
    RateSlope,

    /// <summary>The rise of the borrow rate from the kink to full utilisation.</summary>
    RateSlopeHigh,

    /// <summary>The protocol's share of the interest.</summary>
    ReserveFactor,

    /// <summary>The oracle's price of a token. It has exact figures, but is not a parameter of a lender.</summary>
    Price,
}
