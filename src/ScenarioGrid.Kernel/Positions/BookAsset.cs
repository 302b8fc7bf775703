namespace ScenarioGrid.Kernel.Positions;

/// <summary>An asset of a <see cref="PositionBook"/>, with the lender's terms for it.</summary>
/// <param name="Name">The symbol, such as "wstETH".</param>
/// <param name="Price">The price at the time of the book, in dollars per token.</param>
/// <param name="Threshold">The liquidation threshold, from 0 to 1. It is 0 if the asset is not collateral.</param>
/// <param name="Bonus">The liquidation bonus as a share of the debt repaid.</param>
/// <param name="Factor">
/// The price factor whose return the price follows, such as "ETH". The factor <see cref="DollarFactor"/> is constant.
/// </param>
public sealed record BookAsset(string Name, double Price, double Threshold, double Bonus, string Factor)
{
    /// <summary>The price factor of assets that keep their dollar price.</summary>
    public const string DollarFactor = "USD";

    /// <summary>The maximum loan-to-value ratio of a new loan, or null if it is not known.</summary>
    public double? LoanToValue { get; init; }

    /// <summary>The maximum number of tokens that may be supplied, or null if there is no cap.</summary>
    public double? SupplyCap { get; init; }

    /// <summary>The maximum number of tokens that may be borrowed, or null if there is no cap.</summary>
    public double? BorrowCap { get; init; }

    /// <summary>The number of tokens that the lender holds and can pay out, or null if it is not known.</summary>
    public double? Cash { get; init; }

    /// <summary>The tokens that a borrower can have vaults move into the reserve, or null if not stated.</summary>
    /// <remarks>They add to what new deposits can borrow, but not to the deposits or the utilisation.</remarks>
    public double? Reallocatable { get; init; }

    /// <summary>The share of the liquidation bonus that the protocol keeps, or null if it is not known.</summary>
    public double? ProtocolFee { get; init; }

    /// <summary>The tokens that all accounts have supplied, listed or not, or null if that is not known.</summary>
    public double? Supplied { get; init; }

    /// <summary>The tokens that all accounts have borrowed, listed or not, or null if that is not known.</summary>
    public double? Borrowed { get; init; }

    /// <summary>True if the reserve accepts no deposits and makes no loans.</summary>
    public bool IsFrozen { get; init; }

    /// <summary>Whether the asset is lent outside modes. With null, it is if it has loans or a borrow cap.</summary>
    public bool? IsBorrowable { get; init; }

    /// <summary>The curve of the borrow rate, or null if it is not known.</summary>
    public RateCurve? Rates { get; init; }

    /// <summary>The share of the interest that the protocol keeps, or null if it is not known.</summary>
    public double? ReserveFactor { get; init; }

    /// <summary>The sale in dollars that lowers the marginal price by 2 %, or null if it is not known.</summary>
    public double? DepthAt2Percent { get; init; }

    /// <summary>The oracle by which the lender prices the asset, or null if it is not known.</summary>
    public AssetOracle? Oracle { get; init; }

    /// <summary>Returns true if liquidators can seize a position in the asset.</summary>
    /// <remarks>
    /// Aave cannot seize a deposit that is not collateral. Compound v2 can, which its file of assets shows by a bonus
    /// for an asset with a threshold of 0.
    /// </remarks>
    /// <param name="ownThreshold">The position's own threshold, or null.</param>
    public bool IsPledged(double? ownThreshold) => ownThreshold is null ? Threshold > 0 || Bonus > 0 : ownThreshold > 0;
}
