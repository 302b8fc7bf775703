using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Lending;

/// <summary>The parameters that <see cref="CdpLending"/> adds for a book with several assets.</summary>
internal sealed record ReserveParameters
{
    private const string PairChoiceName = "pairChoice";
    private const string ExitLoanShareName = "exitLoanShare";
    private const double DefaultExitLoanShare = 0.25;

    private static readonly BookTerm[] RateTerms =
        [BookTerm.RateBase, BookTerm.RateKink, BookTerm.RateSlope, BookTerm.RateSlopeHigh, BookTerm.ReserveFactor];

    /// <summary>
    /// The assets that keepers take from an account with several collaterals or debts. With most-profitable, each call
    /// takes one collateral and repays one debt, as the contracts require. With pro-rata it takes the same share of
    /// each. Rows that merge several accounts are always liquidated pro rata.
    /// </summary>
    public PairChoice PairChoice { get; init; }

    /// <summary>
    /// Share of the blocked withdrawals whose owners borrow other assets against their deposit, at its maximum LTV.
    /// This spreads a run to other reserves. The default is fitted to one run, on Aave in April 2026.
    /// </summary>
    public double ExitLoanShare { get; init; }

    /// <summary>Returns the values that a campaign gives.</summary>
    public static ReserveParameters Read(AddedParameters settings) => new()
    {
        PairChoice = (PairChoice)(int)(settings.Find(PairChoiceName) ?? 0),
        ExitLoanShare = settings.Find(ExitLoanShareName) ?? DefaultExitLoanShare,
    };

    /// <summary>Returns the lender's parameters that the values of its reserves replace.</summary>
    public static IEnumerable<(string Parameter, string Reason)> GetOverridden(CdpLending.Parameters p)
    {
        var book = p.Loans.PricedBook!;
        var reserves = BookReserves.Get(book);
        var lent = reserves.All.Where(reserve => ReserveList.Lends(reserves, reserve.Index)).ToList();
        foreach (var term in RateTerms)
        {
            if (lent.TrueForAll(reserve => new BookSetting(term, reserve.Asset.Name).GetValue(book) < Quantity.None))
            {
                var setting = new BookSetting(term, "NAME");
                yield return (setting.TermName, $"every lent asset has its own value, which {setting.Key} sets");
            }
        }

        if (p.Rules == LendingRules.MorphoBlue)
        {
            yield return (ExitLoanShareName, "the rules morpho-blue do not accept deposits as collateral");
            yield break;
        }

        if (!ReserveList.FindAssumed(p.Loans).Any())
        {
            yield return ("initialUtilisation", "every reserve has its own cash, which assets.NAME.cash sets");
        }
    }

    /// <summary>Takes the defaults of a lender with one pair from the rates of its borrowed asset.</summary>
    public static void SetRateDefaults(PositionBook book, BookAsset debt, ParameterChanges changes)
    {
        foreach (var setting in RateTerms.Select(term => new BookSetting(term, debt.Name)))
        {
            if (setting.GetValue(book) is < Quantity.None and var value)
            {
                changes.ExtendRange(setting.TermName, value);
                changes.SetDefault(setting.TermName, value);
            }
        }
    }

    /// <summary>Adds the choice of pairs, the exit loans, and the cash and the protocol fee of each asset.</summary>
    public static void Add(PositionBook book, ParameterChanges changes)
    {
        var choice = new ParameterInfo(
            PairChoiceName, Unit: null, Low: 0, High: 1, IsInteger: true, ["most-profitable", "pro-rata"], Default: 0,
            typeof(ReserveParameters).GetProperty(nameof(PairChoice))!);
        var hasChoice = book.Accounts.Any(account => account.Count == 1 && CountPairs(book, account) > 1);
        changes.Add(choice with { ExclusionReason = hasChoice ? null : "no single account has several pairs" });
        changes.Add(new ParameterInfo(
            ExitLoanShareName, Fraction.Info, Low: 0, High: 1, IsInteger: false, Choices: null, DefaultExitLoanShare,
            typeof(ReserveParameters).GetProperty(nameof(ExitLoanShare))!));
        changes.Exclude("collateralCash", "each asset of the book has its own value, which assets.NAME.cash sets");
        foreach (var reserve in GetReserves(book).Where(reserve => reserve.IsHeld))
        {
            // Cash limits seizures of a collateral, and withdrawals and new loans of a borrowed asset.
            var cash = Create(reserve.Asset, nameof(AssetTerms.Cash), reserve.Cash, reason: null);
            var highest = Math.Max(1e12, reserve.Cash < Quantity.None ? reserve.Cash : 0);
            changes.Add(cash with { Unit = Usd.Info, High = highest });
            var reason = reserve.IsPledged ? null : $"no account pledges {reserve.Asset.Name}";
            var fee = reserve.Asset.ProtocolFee ?? Quantity.None;
            changes.Add(Create(reserve.Asset, nameof(AssetTerms.ProtocolFee), fee, reason));
        }
    }

    /// <summary>Returns the number of pairs of a collateral and a debt in an account.</summary>
    public static int CountPairs(PositionBook book, BookAccount account) =>
        account.Holdings.Count(h => h.Supplied > 0 && book.Assets[h.Asset].IsPledged(h.Threshold))
        * account.Holdings.Count(h => h.Borrowed > 0);

    /// <summary>Returns true if every collateral has a protocol fee of its own.</summary>
    public static bool HaveOwnFees(PositionBook book, AddedParameters settings) => GetReserves(book)
        .Where(reserve => reserve.IsPledged)
        .All(reserve => AssetTerms.Read(reserve.Asset, settings).ProtocolFee < Quantity.None);

    /// <summary>Returns a warning if the cash of a collateral that is mostly lent out is only an estimate.</summary>
    public static IEnumerable<(string Parameter, string Message)> GetWarnings(
        PositionBook book, AddedParameters settings)
    {
        bool IsUncertain(Reserve reserve) => reserve is { IsPledged: true, Asset.Cash: null }
            && reserve.Supplied < 2 * reserve.Borrowed
            && AssetTerms.Read(reserve.Asset, settings).Cash == reserve.Cash;

        var names = string.Join(", ", GetReserves(book).Where(IsUncertain).Select(reserve => reserve.Asset.Name));
        if (names.Length > 0)
        {
            yield return ("assets", $"collateral that is lent out cannot be seized, and the cash of {names} is only "
                + "estimated from the positions; add the column cash to the file of assets, or set assets.NAME.cash");
        }
    }

    private static ParameterInfo Create(BookAsset asset, string property, double value, string? reason) => new(
        AssetTerms.GetName(asset, property), Fraction.Info, Low: 0, High: 1, IsInteger: false, Choices: null, value,
        typeof(AssetTerms).GetProperty(property)!)
    {
        AllowsNone = true,
        ExclusionReason = reason,
        IsDefaultFromData = value < Quantity.None,
    };

    private static IEnumerable<Reserve> GetReserves(PositionBook book)
    {
        var holdings = AssetParameters.GetHoldings(book);
        foreach (var (index, asset) in book.Assets.Index())
        {
            var supplied = holdings[index].Sum(holding => holding.Supplied) * asset.Price;
            var borrowed = holdings[index].Sum(holding => holding.Borrowed) * asset.Price;
            var isAttackAsset = asset.Name == book.Pricing!.AttackAsset;
            var mayBeListed = asset.Supplied is not null && BookParameters.IsNamed(book, asset);
            yield return new Reserve(asset, supplied, borrowed, supplied > 0 || isAttackAsset || mayBeListed);
        }
    }

    /// <summary>The totals of an asset over all accounts, in dollars.</summary>
    private sealed record Reserve(BookAsset Asset, double Supplied, double Borrowed, bool IsPledged)
    {
        public bool IsHeld => IsPledged || Borrowed > 0;

        /// <summary>The cash in the file of assets, or else an estimate.</summary>
        public double Cash => Asset.Cash * Asset.Price ?? AssetParameters.EstimateCash(Supplied, Borrowed);
    }
}
