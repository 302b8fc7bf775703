using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A pooled lender's terms for one asset of its book. Campaigns set them as <c>assets.NAME.ltv</c>.</summary>
/// <remarks>The properties hold amounts in dollars at the book's prices.</remarks>
internal sealed record AssetTerms
{
    /// <summary>
    /// Share of the asset's value that a new loan may reach, outside e-mode. It never exceeds the liquidation
    /// threshold. The default is the value in the file of assets. With none it keeps the lender's usual distance from
    /// the threshold.
    /// </summary>
    [RiskTerm(Looser.Higher, BookTerm.Ltv, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public double Ltv { get; init; }

    /// <summary>
    /// Share of the asset's value that debt may reach before liquidation. It does not apply to positions that have
    /// their own threshold (e-mode). The default is the value in the file of assets.
    /// </summary>
    [RiskTerm(Looser.Higher, BookTerm.LiquidationThreshold, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public double LiquidationThreshold { get; init; }

    /// <summary>
    /// Collateral value that a liquidation takes on top of the debt, as a share of that debt. It does not apply to
    /// positions that have their own bonus (e-mode). The default is the value in the file of assets.
    /// </summary>
    public double LiquidationBonus { get; init; }

    /// <summary>
    /// Percentage points subtracted from the liquidation threshold of every position in the asset, including e-mode.
    /// </summary>
    [RiskTerm(Looser.Lower, BookTerm.LiquidationThreshold, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public double ThresholdCut { get; init; }

    /// <summary>
    /// Maximum deposits of the asset, written in tokens or in dollars at the book's price. A cap below the present
    /// amount closes no position.
    /// </summary>
    [RiskTerm(Looser.Higher, BookTerm.SupplyCap, IsBound = true, UsedIf = nameof(FillSupplyCap))]
    public double SupplyCap { get; init; }

    /// <summary>
    /// Maximum loans of the asset, written in tokens or in dollars at the book's price. A cap below the present amount
    /// closes no position.
    /// </summary>
    [RiskTerm(Looser.Higher, BookTerm.BorrowCap, IsBound = true, UsedIf = nameof(FillBorrowCap))]
    public double BorrowCap { get; init; }

    /// <summary>
    /// True if the accounts that pledge the asset grow until its supply cap is full. It is the default if the campaign
    /// writes that cap, varies frozen, varies the ltv to or from 0, or raises the ltv by more credit than the asset
    /// backs today. New accounts then take that credit too. The lender's switch overrides that default.
    /// </summary>
    public bool FillSupplyCap { get; init; }

    /// <summary>
    /// True if the accounts that owe the asset grow until its borrow cap is full. It is the default if the campaign
    /// writes that cap, or varies frozen or borrowable. The lender's switch overrides that default.
    /// </summary>
    public bool FillBorrowCap { get; init; }

    /// <summary>The modes whose terms apply to the asset.</summary>
    public IReadOnlyList<BookMode> Modes { get; init; } = [];

    /// <summary>
    /// Amount of the asset that its reserve holds and can pay to liquidators and borrowers, valued at the book's price.
    /// The rest is lent out. With none there is no limit. The default is the value in the file of assets, or else an
    /// estimate from the positions. It is scaled with the book if debt is set.
    /// </summary>
    [RiskTerm(Looser.Neither)]
    public double Cash { get; init; }

    /// <summary>
    /// Share of the liquidation bonus on this collateral that goes to the treasury. The default is the value in the
    /// file of assets. With none, the lender's protocolFee applies.
    /// </summary>
    [RiskTerm(Looser.Neither)]
    public double ProtocolFee { get; init; }

    /// <summary>True if the bonus of each position follows from its threshold, as in Morpho Blue.</summary>
    public bool BonusFollowsThreshold { get; init; }

    /// <summary>Returns the terms of an asset: those of the book, changed by a campaign's settings.</summary>
    public static AssetTerms Read(BookAsset asset, AddedParameters settings)
    {
        double? Find(string property) => settings.Find(GetName(asset, property));
        return new AssetTerms
        {
            Ltv = Find(nameof(Ltv)) ?? asset.LoanToValue ?? Quantity.None,
            LiquidationThreshold = Find(nameof(LiquidationThreshold)) ?? asset.Threshold,
            LiquidationBonus = Find(nameof(LiquidationBonus)) ?? asset.Bonus,
            ThresholdCut = Find(nameof(ThresholdCut)) ?? 0,
            SupplyCap = (Find(nameof(SupplyCap)) ?? asset.SupplyCap) * asset.Price ?? Quantity.None,
            BorrowCap = (Find(nameof(BorrowCap)) ?? asset.BorrowCap) * asset.Price ?? Quantity.None,
            FillSupplyCap = Find(nameof(FillSupplyCap)) > 0,
            FillBorrowCap = Find(nameof(FillBorrowCap)) > 0,
            Cash = Find(nameof(Cash)) ?? Quantity.None,
            ProtocolFee = Find(nameof(ProtocolFee)) ?? Quantity.None,
        };
    }

    /// <summary>Returns the terms of an asset together with its modes.</summary>
    public static AssetTerms Read(PositionBook book, int asset, AddedParameters settings) =>
        Read(book.Assets[asset], settings) with { Modes = [.. book.Modes.Where(m => m.Collateral.Contains(asset))] };

    /// <summary>Returns the liquidation threshold of a position, given its own threshold or null.</summary>
    public double GetThreshold(double? own) => Math.Max((own ?? LiquidationThreshold) - ThresholdCut, 0);

    /// <summary>Returns the liquidation bonus of a position.</summary>
    public double GetBonus(Holding holding) => BonusFollowsThreshold
        ? FixedSpread.GetMorphoBonus(GetThreshold(holding.Threshold))
        : holding.Bonus ?? LiquidationBonus;

    /// <summary>Returns the loan-to-value limit of a position, given its own threshold or null.</summary>
    /// <param name="own">The position's own threshold, or null.</param>
    /// <param name="borrowGap">The lender's usual distance between the threshold and the limit.</param>
    public double GetLoanToValue(double? own, double borrowGap)
    {
        // A merged row has no mode, but the threshold of its positions identifies it.
        var stated = own is null ? Ltv : Modes.Where(mode => mode.Threshold == own).Max(m => (double?)m.LoanToValue);
        return stated < Quantity.None
            ? Math.Min(stated.Value, GetThreshold(own))
            : Math.Max(GetThreshold(own) - borrowGap, 0);
    }

    /// <summary>Returns the name in campaign files of a property of this record for an asset.</summary>
    public static string GetName(BookAsset asset, string property) =>
        $"assets.{asset.Name}.{char.ToLowerInvariant(property[0])}{property[1..]}";
}
