using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The loans that the largest borrowers of a book add before a run, under largestBorrowerDraw.</summary>
/// <remarks>
/// <para>An account with the debt D, of which D_a is in the asset a, can owe up to L at the maximum LTV:</para>
/// <code>
/// new loan in a = min(largestBorrowerDraw * (L - D) * D_a / D, room under the borrow caps, cash_a)
/// </code>
/// <para>
/// Only cash that is stated is a limit. Other loans are funded by new deposits, because a file of positions often omits
/// depositors. The smallest loan is served first, so that a large borrower cannot hide the risk of another factor by
/// taking all the cash. Amounts are in dollars, after the book is scaled to the lender's debt.
/// </para>
/// </remarks>
internal sealed class BorrowerDraws
{
    /// <summary>Share of the limit that is used, so that rounding cannot make an account liquidatable.</summary>
    public const double UsableShare = 1 - 1e-9;

    private readonly Loans.Parameters _loans;
    private readonly PositionBook _book;
    private readonly Func<Holding, (double Threshold, double LoanToValue)> _getTerms;
    private readonly ILookup<int, Holding> _holdings;
    private readonly double _scale;
    private readonly double[] _drawnByAsset;

    private BorrowerDraws(Loans.Parameters loans, Func<Holding, (double, double)> getTerms)
    {
        _loans = loans;
        _book = loans.Borrowers.Positions!;
        _getTerms = getTerms;
        _holdings = AssetParameters.GetHoldings(_book);
        var prices = _book.GetPrices();
        _scale = loans.Borrowers.Debt / _book.Accounts.Sum(account => _book.Evaluate(account, prices).Debt);
        _drawnByAsset = new double[_book.Assets.Count];
    }

    private double Drawn => _drawnByAsset.Aggregate((sum, drawn) => sum + drawn);

    /// <summary>Returns the parameters of a lender with one pair of assets after the draws.</summary>
    public static Loans.Parameters Apply(Loans.Parameters loans, LoanRules rules) => Apply(loans, holding =>
        loans.Borrowers.Positions!.GetThreshold(holding) > 0 ? (rules.Threshold, rules.LoanToValue) : default);

    /// <summary>Returns the parameters of a lender with several assets after the draws.</summary>
    /// <param name="loans">The lender's parameters.</param>
    /// <param name="borrowGap">The lender's usual distance between a threshold and the maximum LTV.</param>
    /// <param name="applyRules">The changes that the protocol's rules make to the terms of each asset.</param>
    public static Loans.Parameters Apply(
        Loans.Parameters loans, double borrowGap, Func<AssetTerms, AssetTerms> applyRules) => Apply(loans, holding =>
    {
        var terms = applyRules(AssetTerms.Read(loans.PricedBook!, holding.Asset, loans.AssetSettings));
        return (terms.GetThreshold(holding.Threshold), terms.GetLoanToValue(holding.Threshold, borrowGap));
    });

    private static Loans.Parameters Apply(Loans.Parameters loans, Func<Holding, (double, double)> getTerms) =>
        loans.Borrowers is { Positions: not null, LargestBorrowerDraw.Value: > 0 }
            ? new BorrowerDraws(loans, getTerms).DrawAll()
            : loans;

    private Loans.Parameters DrawAll()
    {
        BookAccount[] accounts = [.. _book.Accounts];
        foreach (var row in FindBorrowers().OrderBy(row => GetWanted(accounts[row])).ToList())
        {
            accounts[row] = Draw(accounts[row]);
        }

        var utilisation = _loans.LoanPool.InitialUtilisation.Value;
        var deposits = _loans.Borrowers.Debt / utilisation;
        var settings = _loans.AssetSettings;
        foreach (var (index, drawn) in _drawnByAsset.Index())
        {
            var cashName = AssetTerms.GetName(_book.Assets[index], nameof(AssetTerms.Cash));
            if (GetStatedCash(index) >= Quantity.None)
            {
                deposits += drawn / utilisation;
            }
            else if (settings.Find(cashName) is { } cash)
            {
                settings = settings.With(cashName, Math.Max(cash - drawn / _scale, 0));
            }
        }

        var debt = _loans.Borrowers.Debt + Drawn;
        return _loans with
        {
            Borrowers = _loans.Borrowers with { Positions = _book with { Accounts = accounts }, Debt = new(debt) },
            LoanPool = _loans.LoanPool with { InitialUtilisation = new(Math.Min(debt / deposits, 1)) },
            AssetSettings = settings,
        };
    }

    private IEnumerable<int> FindBorrowers()
    {
        // The collateral of one pair follows the lender's market, whatever the file of assets calls its factor.
        var book = _book.Pricing is null
            ? _book with { Assets = [.. _book.Assets.Select(asset => asset with { Factor = asset.Name })] }
            : _book;
        return book.FindLargestBorrowers(_book.Pricing?.Factors ?? [_loans.Pair!.Collateral.Name]);
    }

    private double GetDebt(BookAccount account) =>
        account.Holdings.Sum(holding => holding.Borrowed * GetPrice(holding.Asset));

    private double GetWanted(BookAccount account) =>
        _loans.Borrowers.LargestBorrowerDraw * (UsableShare * GetBorrowLimit(account) - GetDebt(account));

    private BookAccount Draw(BookAccount account)
    {
        var debt = GetDebt(account);
        var allowed = Math.Min(GetWanted(account), _loans.Caps.BorrowCap - _loans.Borrowers.Debt - Drawn);
        var holdings = new List<Holding>();
        foreach (var holding in account.Holdings)
        {
            var price = GetPrice(holding.Asset);
            var loan = Math.Max(Math.Min(allowed * (holding.Borrowed * price / debt), GetRoom(holding.Asset)), 0);
            _drawnByAsset[holding.Asset] += loan;
            holdings.Add(loan > 0 ? holding with { Borrowed = holding.Borrowed + loan / price } : holding);
        }

        return account with { Holdings = holdings };
    }

    private double GetBorrowLimit(BookAccount account)
    {
        double Sum(Func<Holding, double> share) => account.Holdings.Sum(h => h.Supplied * GetPrice(h.Asset) * share(h));
        var limit = Sum(holding => _getTerms(holding).LoanToValue);
        var underOwnTerms = Sum(holding => _book.GetThreshold(holding));

        // A borrower who has adapted holds the collateral that gives the same health factor under the new terms.
        return _loans.Borrowers.BorrowersAdapt && limit > 0 && underOwnTerms > 0
            ? limit * underOwnTerms / Sum(holding => _getTerms(holding).Threshold)
            : limit;
    }

    /// <summary>Returns the amount of an asset that its cap and its cash still allow.</summary>
    private double GetRoom(int index)
    {
        var asset = _book.Assets[index];
        var terms = AssetTerms.Read(asset, _loans.AssetSettings);
        var borrowed = _holdings[index].Sum(holding => holding.Borrowed) * GetPrice(index);

        // With one pair, the asset's cap has become that of the lender.
        var cap = _book.Pricing is null ? Quantity.None : terms.BorrowCap;
        return Math.Min(cap - borrowed, GetStatedCash(index) * _scale) - _drawnByAsset[index];
    }

    /// <summary>Returns the cash that the campaign or the file of assets states, before scaling, or none.</summary>
    private double GetStatedCash(int index)
    {
        var asset = _book.Assets[index];
        var estimate = AssetParameters.EstimateCash(
            _holdings[index].Sum(h => h.Supplied) * asset.Price, _holdings[index].Sum(h => h.Borrowed) * asset.Price);
        var setting = _loans.AssetSettings.Find(AssetTerms.GetName(asset, nameof(AssetTerms.Cash)));
        return setting is { } cash && cash != estimate ? cash : asset.Cash * asset.Price ?? Quantity.None;
    }

    private double GetPrice(int asset) => _book.Assets[asset].Price * _scale;
}
