using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The loans with which a lender starts: caps are filled, and then the largest borrowers draw.</summary>
/// <remarks>
/// A simulated cap is the amount of the simulated accounts plus today's room. This allows for accounts that the book
/// does not list. It also keeps the room of a filled cap open to attackers and to the largest borrowers, who need not
/// wait until others have used it.
/// </remarks>
internal static class StartingLoans
{
    /// <summary>Returns the parameters of a lender with one pair of assets after its caps are filled.</summary>
    public static Loans.Parameters Fill(Loans.Parameters loans, LoanRules rules)
    {
        if (loans.Pair is not { } pair)
        {
            var collateral = loans.Caps.IsFilled ? Borrowers.GetSyntheticCollateral(loans.Borrowers, rules) : 0;
            return FillTotals(loans, collateral, rules.LoanToValue > 0);
        }

        var reserves = BookReserves.Get(ConfiguredBook.Find(loans, rules)!);
        var pledged = reserves[pair.Collateral.Name];
        var owed = reserves[pair.Debt.Name];
        var growth = Math.Max(
            loans.Caps.FillSupplyCap ? CapFill.GetNewSupply(reserves, pledged) / pledged.Supplied : 0,
            loans.Caps.FillBorrowCap ? CapFill.GetNewDebt(reserves, owed) / owed.Borrowed : 0);
        var supplyShift = GetSupplyShift(pledged, growth * pledged.ListedSupply) * pledged.Asset.Price;
        var debtShift = GetDebtShift(reserves, owed, growth * owed.ListedDebt) * owed.Asset.Price;
        return Grow(loans, growth, supplyShift, debtShift);
    }

    /// <summary>Returns the parameters with which a lender with several assets starts.</summary>
    /// <param name="loans">The lender's parameters.</param>
    /// <param name="borrowGap">The lender's usual distance between a threshold and the maximum LTV.</param>
    /// <param name="applyRules">The changes that the protocol's rules make to the terms of each asset.</param>
    public static Loans.Parameters Create(
        Loans.Parameters loans, double borrowGap, Func<AssetTerms, AssetTerms> applyRules)
    {
        var source = loans.PricedBook!;
        var configured = ConfiguredBook.Get(loans);
        var book = source with { Accounts = configured.Rows, Modes = configured.Reserves.Modes };
        var settings = loans.AssetSettings;
        var assets = new List<BookAsset>();
        foreach (var (before, after) in BookReserves.Get(source).All.Zip(BookReserves.Get(book).All))
        {
            assets.Add(AdjustReserve(configured, before, after, ref settings));
        }

        var debt = loans.Borrowers.Debt * (ConfiguredBook.SumDebt(book) / ConfiguredBook.SumDebt(source));
        var collateral = configured.Scale * SumCollateral(book);
        var addedCollateral = collateral - configured.Scale * SumCollateral(source);
        loans = Grow(loans, growth: 0, addedCollateral, debt - loans.Borrowers.Debt) with
        {
            Borrowers = loans.Borrowers with { Positions = book with { Assets = assets }, Debt = new(debt) },
            AssetSettings = settings,
        };
        return BorrowerDraws.Apply(FillTotals(loans, collateral, canBorrow: true), borrowGap, applyRules);
    }

    private static double SumCollateral(PositionBook book)
    {
        var prices = book.GetPrices();
        return book.Accounts.Sum(account => book.Evaluate(account, prices).Pledged);
    }

    /// <summary>Fills the lender's own caps, which apply to all of its collateral and debt.</summary>
    private static Loans.Parameters FillTotals(Loans.Parameters loans, double collateral, bool canBorrow)
    {
        static double GetGrowth(bool isFilled, double cap, double used) =>
            isFilled && cap < Quantity.None && used > 0 ? Math.Max(cap / used - 1, 0) : 0;

        var caps = loans.Caps;
        double debt = loans.Borrowers.Debt;
        var growth = Math.Max(
            GetGrowth(caps.FillSupplyCap, caps.SupplyCap, collateral),
            GetGrowth(caps.FillBorrowCap, caps.BorrowCap, debt));
        return canBorrow ? Grow(loans, growth, growth * collateral, growth * debt) : loans;
    }

    private static Loans.Parameters Grow(Loans.Parameters loans, double growth, double? supplyShift, double? debtShift)
    {
        var caps = loans.Caps with
        {
            SupplyCap = new(Shift(loans.Caps.SupplyCap, supplyShift)),
            BorrowCap = new(Shift(loans.Caps.BorrowCap, debtShift)),
            StatedSupplyCap = loans.Caps.StatedSupplyCap ?? loans.Caps.SupplyCap,
            StatedBorrowCap = loans.Caps.StatedBorrowCap ?? loans.Caps.BorrowCap,
        };
        var borrowers = loans.Borrowers with { Debt = new(loans.Borrowers.Debt * (1 + growth)) };
        return loans with { Borrowers = borrowers, Caps = caps };
    }

    /// <summary>Returns a cap that is moved by an amount. A shift of null closes the reserve.</summary>
    private static double Shift(double cap, double? shift) => Math.Max(cap + shift ?? 0, 0);

    private static double? GetSupplyShift(Reserve today, double added) =>
        today.Asset.IsFrozen ? null : added - (today.Asset.Supplied - today.ListedSupply ?? 0);

    private static double? GetDebtShift(BookReserves reserves, Reserve today, double added) =>
        reserves.IsLent(today.Index) || today.ListedDebt == 0 ? added - (today.Borrowed - today.ListedDebt) : null;

    /// <summary>Moves the caps of an asset, and grows its cash so that its utilisation stays the same.</summary>
    /// <param name="configured">The configuration.</param>
    /// <param name="before">The reserve in the rows of the file.</param>
    /// <param name="after">The reserve in the simulated rows.</param>
    /// <param name="settings">The parameters of the assets.</param>
    private static BookAsset AdjustReserve(
        ConfiguredBook configured, Reserve before, Reserve after, ref AddedParameters settings)
    {
        var asset = before.Asset;
        var today = configured.Reserves.All[before.Index];
        var addedSupply = after.ListedSupply - before.ListedSupply;
        var addedDebt = after.ListedDebt - before.ListedDebt;
        var supplyShift = GetSupplyShift(today, addedSupply * configured.Scale);
        var debtShift = GetDebtShift(configured.Reserves, today, addedDebt * configured.Scale);
        settings = Update(settings, asset, nameof(AssetTerms.SupplyCap), cap => Shift(cap, supplyShift));
        settings = Update(settings, asset, nameof(AssetTerms.BorrowCap), cap => Shift(cap, debtShift));

        var debtGrowth = before.Borrowed > 0 ? addedDebt / before.Borrowed : 0;
        double GrowCash(double cash, double price) => before.Supplied > 0
            ? cash * (1 + Math.Max(addedSupply / before.Supplied, debtGrowth))
            : cash + addedSupply * price;
        double EstimateCash(Reserve reserve) =>
            AssetParameters.EstimateCash(reserve.ListedSupply * asset.Price, reserve.ListedDebt * asset.Price);

        settings = Update(settings, asset, nameof(AssetTerms.Cash), cash =>
            asset.Cash is null && cash == EstimateCash(before) ? EstimateCash(after) : GrowCash(cash, asset.Price));
        return asset.Cash is { } stated ? asset with { Cash = GrowCash(stated, price: 1) } : asset;
    }

    private static AddedParameters Update(
        AddedParameters settings, BookAsset asset, string property, Func<double, double> change)
    {
        var name = AssetTerms.GetName(asset, property);
        return settings.Find(name) is { } old && change(old) != old ? settings.With(name, change(old)) : settings;
    }
}
