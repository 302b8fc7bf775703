namespace ScenarioGrid.Kernel.Positions;

/// <summary>
/// The price factors of a <see cref="PositionBook"/> to which a campaign connects oracles and venues.
/// </summary>
/// <param name="Factors">
/// The names of the factors, without <see cref="BookAsset.DollarFactor"/>. They include that of every other asset held.
/// </param>
/// <param name="AttackAsset">The name of the asset that attackers pledge, or null if they cannot borrow.</param>
public sealed record FactorPricing(IReadOnlyList<string> Factors, string? AttackAsset)
{
    /// <summary>The campaign key that maps factors to oracles. The slot of the factor ETH is "oracles.ETH".</summary>
    public const string OraclesKey = "oracles";

    /// <summary>The campaign key that maps factors to venues or routers.</summary>
    public const string RoutersKey = "routers";

    /// <summary>The campaign key of <see cref="AttackAsset"/>.</summary>
    public const string AttackAssetKey = "attackAsset";

    /// <summary>A book with one account, the asset ASSET and the factor FACTOR, for reference pages.</summary>
    public static PositionBook Placeholder { get; } = new(
        [
            new BookAsset("ASSET", Price: 1, Threshold: 0.8, Bonus: 0.05, "FACTOR")
            {
                Rates = RateCurve.Flat(0),
                ReserveFactor = 0,
            },
        ],
        [new BookAccount("1", [new Holding(0, Supplied: 2e6, Borrowed: 1e6, Threshold: null, Bonus: null)])])
    {
        Pricing = new FactorPricing(["FACTOR"], "ASSET"),
        Modes = [new BookMode("MODE", Collateral: [0], Borrowable: [0], LoanToValue: 0.7, Threshold: 0.8, Bonus: 0.05)],
        NamedKeys = ["assets.ASSET.frozen", "modes.MODE.collateral.ASSET", "modes.MODE.borrowable.ASSET"],
    };
}
