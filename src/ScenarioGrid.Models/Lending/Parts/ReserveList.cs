using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The reserves of a lender with several assets: which of them lend, and how they start.</summary>
internal sealed class ReserveList
{
    /// <summary>Share of all debt from which a reserve's loans make it material (assumed).</summary>
    private const double MinDebtShare = 0.01;

    /// <summary>Share of all debt from which a reserve's deposits make it material (assumed).</summary>
    private const double MinDepositShare = 0.1;

    private const int MaxMaterial = 16;

    private readonly Loans.Parameters _stated;
    private readonly BookReserves _file;
    private readonly bool _lendsOneAsset;

    /// <param name="stated">The lender's parameters before caps are filled.</param>
    /// <param name="lendsOneAsset">True if only the asset that accounts owe is lent, at the lender's rates.</param>
    public ReserveList(Loans.Parameters stated, bool lendsOneAsset)
    {
        _stated = stated;
        _file = BookReserves.Get(stated.PricedBook!);
        _lendsOneAsset = lendsOneAsset;
        Configured = ConfiguredBook.Get(stated).Reserves;

        var debt = _file.All.Sum(reserve => reserve.Borrowed * reserve.Asset.Price);
        double GetSize(Reserve reserve) =>
            Math.Max(reserve.Borrowed / MinDebtShare, reserve.Supplied / MinDepositShare) * reserve.Asset.Price;
        LentInFiles = [.. _file.All.Select(reserve => reserve.Index).Where(asset => IsLent(_file, asset))];
        var material = LentInFiles.Select(asset => _file.All[asset]).OrderByDescending(GetSize)
            .Where((reserve, rank) => rank == 0 || GetSize(reserve) >= debt).Take(MaxMaterial);
        Material = [.. material.Select(reserve => reserve.Index).Order()];
    }

    /// <summary>The reserves under the campaign's terms.</summary>
    public BookReserves Configured { get; }

    /// <summary>The assets that lend under the terms of the files.</summary>
    public int[] LentInFiles { get; }

    /// <summary>The assets that have measures. They depend on the files alone, like the ports of a kind.</summary>
    public int[] Material { get; }

    /// <summary>Share of the blocked withdrawals whose owners borrow other assets instead.</summary>
    public double ExitLoanShare { get; init; }

    /// <summary>Returns the keys of the ports of some assets.</summary>
    public List<string> GetKeys(int[] assets)
    {
        var keys = _file.Book.GetMeasureKeys();
        return [.. assets.Select(asset => keys[asset])];
    }

    /// <summary>Returns true if an asset has loans or is offered for them.</summary>
    public static bool Lends(BookReserves reserves, int asset) =>
        reserves.All[asset].Borrowed > 0 || (reserves.IsLent(asset) && reserves.All[asset].Asset.BorrowCap != 0);

    /// <summary>Returns true if the campaign's terms allow new loans of an asset in some mode.</summary>
    public bool IsOffered(int asset) => IsLent(Configured, asset) && Configured.IsLent(asset);

    /// <summary>Returns the terms of an asset before its caps are filled.</summary>
    public AssetTerms GetStatedTerms(int asset) => AssetTerms.Read(_file.All[asset].Asset, _stated.AssetSettings);

    /// <summary>Returns the reserve of each asset.</summary>
    /// <param name="book">The simulated accounts.</param>
    /// <param name="rules">The lender's rules.</param>
    /// <param name="utilisation">The lender's initial utilisation.</param>
    public ReserveSetup[] CreateSetups(FactorBook book, LoanRules rules, double utilisation)
    {
        var cash = GetCash(book, 1 / utilisation - 1);
        var pledged = GetCollateral(book);

        ReserveSetup Create(Reserve reserve, int index)
        {
            var asset = Configured.All[index].Asset;
            var listed = book.Sum.Assets[index].Borrowed;
            var isLent = listed > 0 || IsLent(_file, index) || IsOffered(index);
            var unlisted = isLent ? Math.Max(reserve.Borrowed - reserve.ListedDebt, 0) * asset.Price * book.Scale : 0;
            var holdsCollateral = book.Terms[index].Cash < Quantity.None;

            // A cap that is a parameter already allows for the unlisted debt.
            var isShifted = _stated.AssetSettings.Find(AssetTerms.GetName(asset, nameof(AssetTerms.BorrowCap))) >= 0;
            var cap = Math.Max(book.Terms[index].BorrowCap - (isShifted ? 0 : unlisted), 0);
            var collateral = holdsCollateral ? pledged[index] : 0;
            return new ReserveSetup(index, book.GetFactor(index), ApplyRates(rules, asset))
            {
                Cash = cash[index],
                Reallocatable = asset.Reallocatable * asset.Price ?? 0,
                Debt = listed + unlisted,
                UnlistedDebt = unlisted,
                Collateral = collateral,
                BorrowCap = IsOffered(index) ? cap : 0,
                StatedBorrowCap = GetStatedTerms(index).BorrowCap,
                IsLent = isLent,
                HoldsCollateral = holdsCollateral,
                IsFrozen = asset.IsFrozen,
                IsGuarded = book.IsGuarded(index),
            };
        }

        var setups = _file.All.Select(Create);
        return [.. rules.StartsAtKink ? setups.Select(setup => FillToKink(setup, rules)) : setups];
    }

    /// <summary>Returns a reserve with loans after further borrowers, who never default, have taken cash.</summary>
    private ReserveSetup FillToKink(ReserveSetup reserve, LoanRules rules)
    {
        if (reserve.Debt <= 0 || reserve.IsFrozen)
        {
            return reserve;
        }

        double GetUtilisation(RateCurve today, RateCurve curve)
        {
            var acceptedRate = today.At(Math.Max(reserve.Debt / reserve.Deposits, today.Kink))[0];
            var excess = Math.Max(acceptedRate - (curve.Base + curve.Slope), 0);
            return curve.Kink + (1 - curve.Kink) * (excess < curve.SlopeHigh ? excess / curve.SlopeHigh : 1);
        }

        // A lender of one asset accrues interest on its own curve, but a proposal changes the curve in the file.
        var inFile = _file.All[reserve.Asset].Asset;
        var configured = Configured.All[reserve.Asset].Asset;
        var utilisation = Math.Max(
            GetUtilisation(ApplyRates(rules, inFile).Borrow, reserve.Rules.Borrow),
            GetUtilisation(inFile.Rates ?? rules.Borrow, configured.Rates ?? rules.Borrow));
        var room = Math.Min(reserve.BorrowCap - (reserve.Debt - reserve.UnlistedDebt), reserve.Cash);
        var lent = Math.Max(Math.Min(utilisation * reserve.Deposits - reserve.Debt, room), 0);
        return reserve with
        {
            Cash = reserve.Cash - lent,
            Debt = reserve.Debt + lent,
            UnlistedDebt = reserve.UnlistedDebt + lent,
            BorrowCap = reserve.BorrowCap - lent,
        };
    }

    /// <summary>Returns the deposits of each asset that accounts with debt have pledged.</summary>
    private static double[] GetCollateral(FactorBook book)
    {
        var pledged = new double[book.Terms.Length];

        // A responsive row repeats the unresponsive one.
        var rows = book.Rows.Where(row => row is { IsCreditLine: false, Group: not RowGroup.Responsive });
        foreach (var leg in rows.Where(row => row.Total.Debt > 0).SelectMany(row => row.Assets))
        {
            pledged[leg.Asset] += leg.Supplied;
        }

        return pledged;
    }

    private static double EstimateCash(Reserve reserve) => AssetParameters.EstimateCash(
        reserve.ListedSupply * reserve.Asset.Price, reserve.ListedDebt * reserve.Asset.Price);

    private bool IsLent(BookReserves reserves, int asset) =>
        _lendsOneAsset ? reserves.All[asset].ListedDebt > 0 : Lends(reserves, asset);

    private LoanRules ApplyRates(LoanRules rules, BookAsset asset) => _lendsOneAsset ? rules : rules with
    {
        Borrow = asset.Rates ?? rules.Borrow,
        ReserveFactor = asset.ReserveFactor ?? rules.ReserveFactor,
    };

    private double[] GetCash(FactorBook book, double cashPerDebt)
    {
        double GetDebt(Reserve reserve) => book.Sum.Assets[reserve.Index].Borrowed;
        double GetShownCash(Reserve reserve) => reserve.Asset.Cash * reserve.Asset.Price
            ?? (reserve.ListedDebt > 0 ? EstimateCash(reserve) : reserve.ListedSupply * reserve.Asset.Price);

        // Reserves without a parameter for their cash divide what the lender's utilisation implies, as the files do.
        var unlimited = _file.All.Where(reserve => book.Terms[reserve.Index].Cash >= Quantity.None).ToList();
        var sharing = unlimited.FindAll(reserve => GetDebt(reserve) > 0);
        var shown = sharing.Sum(GetShownCash);
        var debt = sharing.Sum(GetDebt);
        double[] cash = [.. _file.All.Select(reserve => book.GetCash(reserve.Index))];
        unlimited.ForEach(reserve => cash[reserve.Index] = GetShownCash(reserve) * book.Scale);
        foreach (var reserve in sharing)
        {
            cash[reserve.Index] = cashPerDebt * (shown > 0 ? debt * (GetShownCash(reserve) / shown) : GetDebt(reserve));
        }

        foreach (var reserve in FindAssumed(_stated).Except(unlimited))
        {
            cash[reserve.Index] = GetDebt(reserve) * (1 / _stated.LoanPool.InitialUtilisation - 1);
        }

        return cash;
    }

    /// <summary>Returns the reserves whose cash follows from initialUtilisation, as nothing else shows it.</summary>
    public static IEnumerable<Reserve> FindAssumed(Loans.Parameters stated)
    {
        var book = stated.PricedBook!;
        var omitsDepositors = AssetParameters.FindUtilisation(book) is null;
        bool IsAssumed(Reserve reserve)
        {
            var cash = AssetTerms.Read(reserve.Asset, stated.AssetSettings).Cash;
            var isUnfunded = omitsDepositors && !AssetParameters.IsFunded(reserve.ListedSupply, reserve.ListedDebt);
            return cash >= Quantity.None || (isUnfunded && reserve.Asset.Cash is null && cash == EstimateCash(reserve));
        }

        return BookReserves.Get(book).All.Where(reserve => reserve.ListedDebt > 0 && IsAssumed(reserve));
    }
}
