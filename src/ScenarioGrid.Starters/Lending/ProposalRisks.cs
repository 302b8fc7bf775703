using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The prices and the loans that a scenario needs in order to test a proposal. Assets are indices.</summary>
internal sealed class ProposalRisks
{
    private readonly BookComparison _proposal;
    private readonly PositionBook _book;

    public ProposalRisks(BookComparison proposal)
    {
        _proposal = proposal;
        _book = proposal.Proposed.Book;
        var loosened = proposal.Changes.Where(Loosens).ToList();
        Collaterals = [.. proposal.Changes.SelectMany(FindCollaterals).Distinct()];
        Debts = [.. proposal.Changes.SelectMany(FindDebts).Distinct()];
        LoosenedCollaterals = [.. loosened.SelectMany(FindCollaterals).Distinct()];

        var risky = proposal.Changes.Where(IsNeitherTighterNorNeutral).ToList();
        var named = risky.Select(change => change.Setting).Where(setting => setting.Asset is not null);
        AssetsAtRisk = [.. named.SelectMany(GetAssets).Union(risky.SelectMany(FindAffectedCollaterals)).Order()];

        // A debt cap is filled by itself.
        var unpledged = loosened.Where(change => change.Setting.Term != BookTerm.DebtCap).SelectMany(FindCollaterals)
            .Where(IsHardlyPledged).Select(asset => GetCap(BookTerm.SupplyCap, asset));
        var unborrowed = loosened.SelectMany(change => FindDebts(change).Where(a => IsHardlyBorrowed(a, change)))
            .Select(asset => GetCap(BookTerm.BorrowCap, asset));
        UnusedCaps = [.. unpledged.Union(unborrowed)];
    }

    /// <summary>The assets that must fall, because the terms of loans against them change.</summary>
    public IReadOnlyList<int> Collaterals { get; }

    /// <summary>Those of <see cref="Collaterals"/> whose risk can increase.</summary>
    public IReadOnlyList<int> LoosenedCollaterals { get; }

    /// <summary>The assets with a change that is neither tighter nor neutral, including one of their modes.</summary>
    public IReadOnlyList<int> AssetsAtRisk { get; }

    /// <summary>The assets that must rise, because the terms of loans in them change.</summary>
    public IReadOnlyList<int> Debts { get; }

    /// <summary>The caps that new accounts must fill, because few accounts use the terms that are loosened.</summary>
    public IReadOnlyList<BookSetting> UnusedCaps { get; }

    /// <summary>The assets that accounts hold today or after the caps are filled.</summary>
    public IEnumerable<int> HeldAssets
    {
        get
        {
            var held = _proposal.Current.All.Where(reserve => reserve.ListedSupply + reserve.ListedDebt > 0);
            var caps = _proposal.Changes.Select(change => change.Setting).Where(setting => setting.IsCap);
            return held.Select(reserve => reserve.Index).Union(caps.Concat(UnusedCaps).SelectMany(GetAssets));
        }
    }

    /// <summary>True if some accounts get a higher liquidation threshold.</summary>
    public bool RaisesThreshold => ThresholdChanges.Any(Loosens);

    /// <summary>True if some accounts get a lower liquidation threshold.</summary>
    public bool CutsThreshold => !ThresholdChanges.All(Loosens);

    /// <summary>The changes that give some accounts another liquidation threshold.</summary>
    public IEnumerable<BookChange> ThresholdChanges =>
        _proposal.Changes.Where(change => change.Setting.Term is BookTerm.LiquidationThreshold or BookTerm.Collateral);

    /// <summary>Returns today's book, in which each loosened collateral has a price and a venue of its own.</summary>
    /// <remarks>Otherwise it could not lose its peg, and would be sold with the liquidity of another token.</remarks>
    public PositionBook SeparateCollaterals()
    {
        var book = _proposal.Current.Book;
        var followers = HeldAssets.ToLookup(asset => book.Assets[asset].Factor);
        bool SharesPrice(BookAsset asset) => asset.Factor == BookAsset.DollarFactor
            || (followers[asset.Factor].Count() > 1 && !IsTokenOfFactor(asset));
        BookAsset Separate(BookAsset asset, int index) =>
            LoosenedCollaterals.Contains(index) && SharesPrice(asset) ? asset with { Factor = asset.Name } : asset;
        return book with { Assets = [.. book.Assets.Select(Separate)] };
    }

    /// <summary>Returns the reason why a simulation would not contain the loans that the proposal allows, or null.
    /// </summary>
    public string? FindObstacle()
    {
        if (_proposal.Changes.FirstOrDefault(change => change.Setting.Term == BookTerm.Price) is { } repriced)
        {
            return $"a new price of {repriced.Setting.Asset} has exact figures only, which 'exposure' shows; leave it "
                + "out to simulate the other changes";
        }

        if (_proposal.Changes.FirstOrDefault(change => change.Proposed is Quantity.None) is { Setting: var removed })
        {
            return $"without a {removed.TermName}, {removed.Asset ?? removed.Mode} has no size to simulate; give the "
                + "largest amount that you expect as its cap";
        }

        bool IsUnbounded(BookSetting cap) =>
            cap.GetValue(_book) is Quantity.None && _proposal.Proposed[cap.Asset!].Asset.SupplyCap is null;
        return UnusedCaps.FirstOrDefault(IsUnbounded) is { } open
            ? $"no loan uses these terms of {open.Asset} yet, and no cap limits new ones; give it a {open.TermName}"
            : null;
    }

    /// <summary>Returns true for the token after which its factor is named, or for its wrapped form.</summary>
    public static bool IsTokenOfFactor(BookAsset asset) =>
        new[] { asset.Factor, "W" + asset.Factor }.Contains(asset.Name, StringComparer.OrdinalIgnoreCase);

    private static bool Loosens(BookChange change) => change.Setting.Term switch
    {
        BookTerm.Frozen => change.Proposed < change.Current,

        // A lower bonus deters liquidators, and a higher one uses up the collateral sooner.
        BookTerm.LiquidationBonus => true,
        _ => change.Proposed > change.Current,
    };

    private static bool IsNeitherTighterNorNeutral(BookChange change) => change.Setting switch
    {
        { IsRate: true } or { Term: BookTerm.ReserveFactor } => false,
        { Term: BookTerm.ProtocolFee } => true,
        _ => Loosens(change),
    };

    /// <summary>Returns the collaterals of a change. A mode's debt cap is filled with loans against all of them.
    /// </summary>
    private IEnumerable<int> FindAffectedCollaterals(BookChange change) =>
        change.Setting.Term == BookTerm.DebtCap ? GetAssets(change.Setting) : FindCollaterals(change);

    private BookSetting GetCap(BookTerm term, int asset) => new(term, _book.Assets[asset].Name);

    /// <summary>Returns true if an asset backs no debt, or less than its cap still admits.</summary>
    /// <remarks>Otherwise one small, safe loan would stand for all the loans that the new terms allow.</remarks>
    private bool IsHardlyPledged(int asset)
    {
        var reserve = _proposal.Proposed.All[asset];
        var backed = Pledge.Find(_proposal.Current.Book, asset).Sum(pledge => pledge.DebtBacked);
        var admitted = ReserveFigure.OpenCredit.Compute(_proposal.Proposed, reserve);
        return backed == 0 || (reserve.Asset.SupplyCap is not null && admitted > backed);
    }

    /// <summary>Returns true if an asset is not borrowed, or a switch opens more under its cap than is.</summary>
    private bool IsHardlyBorrowed(int asset, BookChange change)
    {
        var reserve = _proposal.Proposed.All[asset];
        var opensCap = !change.Setting.IsCap && reserve.Asset.BorrowCap is not null;
        return reserve.ListedDebt == 0 || (opensCap && _proposal.Proposed.GetLendable(asset) > reserve.ListedDebt);
    }

    private bool BacksDebt(int asset) =>
        Pledge.Find(_proposal.Current.Book, asset).Any(pledge => pledge.DebtBacked > 0);

    private IReadOnlyList<int> GetAssets(BookSetting setting) => setting.Asset is { } name
        ? [_book.IndexOfAsset(name)]
        : _book.Modes.First(mode => mode.Name == setting.Mode).Collateral;

    private IEnumerable<int> FindCollaterals(BookChange change)
    {
        var assets = change.Setting switch
        {
            { Term: BookTerm.Borrowable, Mode: not null } setting => GetAssets(setting with { Asset = null }),
            { IsRate: true } or { Term: BookTerm.ReserveFactor or BookTerm.BorrowCap or BookTerm.Borrowable } => [],
            var setting => GetAssets(setting),
        };
        var used = assets.Where(BacksDebt).ToList();
        return used.Count > 0 ? used : assets.Where(asset => _proposal.Proposed.GetOpenModes(asset).Any());
    }

    private IEnumerable<int> FindDebts(BookChange change) => change.Setting.Term switch
    {
        BookTerm.BorrowCap or BookTerm.Borrowable or BookTerm.Frozen =>
            GetAssets(change.Setting).Where(a => _proposal.Current.IsLent(a) || _proposal.Proposed.IsLent(a)),
        BookTerm.SupplyCap => GetAssets(change.Setting).Where(_proposal.Current.IsDebtBoundBySupplyCap),
        _ => [],
    };
}
