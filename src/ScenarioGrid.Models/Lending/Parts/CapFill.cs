using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The growth of a book's accounts until caps are full.</summary>
/// <remarks>
/// <para>
/// Borrower j holds q_j of the asset, which is the share w_j of its collateral, or of its debt for a borrow cap:
/// </para>
/// <code>
/// g       = room under the cap / total of the reserve
/// scale_j = 1 + g * w_j * sum(q) / sum(q * w)
/// </code>
/// <para>
/// All balances of an account grow alike, which keeps its health factor. With several caps, its largest scale applies.
/// A cap that is hardly used yet, as after a listing, is filled by ten new accounts at the maximum LTV.
/// </para>
/// </remarks>
internal sealed class CapFill
{
    private const int NewAccounts = 10;

    /// <summary>The multiple of today's pledges beyond which they say nothing about new ones (assumed).</summary>
    private const double MaxExtrapolation = 100;

    private readonly PositionBook _book;
    private readonly BookReserves _reserves;
    private readonly double[] _prices;
    private readonly double[] _scales;
    private readonly List<BookAccount> _added = [];

    private CapFill(PositionBook book)
    {
        _book = book;
        _reserves = BookReserves.Get(book);
        _prices = book.GetPrices();
        _scales = [.. book.Accounts.Select(_ => 1.0)];
    }

    /// <summary>Returns a book in which some caps are full. It is the same object if nothing can grow.</summary>
    /// <param name="book">A book with one row per borrower.</param>
    /// <param name="caps">The supply, borrow and debt caps to fill. Those that are not set are skipped.</param>
    public static PositionBook Apply(PositionBook book, IEnumerable<BookSetting> caps)
    {
        var fill = new CapFill(book);
        foreach (var cap in caps)
        {
            fill.Fill(cap);
        }

        return fill._added.Count == 0 && Array.TrueForAll(fill._scales, scale => scale == 1)
            ? book
            : book with { Accounts = [.. book.Accounts.Select(fill.Grow), .. fill._added] };
    }

    /// <summary>Returns the tokens that new borrowers can pledge, or 0 if there is no cap.</summary>
    public static double GetNewSupply(BookReserves reserves, Reserve reserve)
    {
        var backsLoans = reserves.GetOpenModes(reserve.Index).Any(mode => mode.Borrowable.Any(reserves.IsLent));
        return backsLoans && reserve.SupplyRoom < Quantity.None ? reserve.SupplyRoom : 0;
    }

    /// <summary>Returns the tokens that new borrowers can owe, or 0 if there is no cap.</summary>
    public static double GetNewDebt(BookReserves reserves, Reserve reserve)
    {
        // Deposits above a lowered supply cap stay, and can still be lent.
        var room = Math.Min(reserve.BorrowRoom, reserve.Supplied + reserve.SupplyRoom - reserve.Borrowed);
        return reserves.IsLent(reserve.Index) && room is > 0 and < Quantity.None ? room : 0;
    }

    private void Fill(BookSetting cap)
    {
        if (cap.Asset is null)
        {
            FillMode(_reserves.Modes.First(mode => mode.Name == cap.Mode));
        }
        else if (cap.Term == BookTerm.SupplyCap)
        {
            FillSupply(_reserves[cap.Asset]);
        }
        else
        {
            FillDebt(_reserves[cap.Asset]);
        }
    }

    private void FillSupply(Reserve reserve)
    {
        var tokens = GetNewSupply(_reserves, reserve);
        var pledged = _book.Accounts.Where(account => account.HasDebt).SelectMany(account => account.Holdings)
            .Where(h => h.Asset == reserve.Index && reserve.Asset.IsPledged(h.Threshold)).Sum(h => h.Supplied);
        var isNew = tokens > MaxExtrapolation * pledged;
        if (tokens > 0 && (isNew || !TryScale(reserve, tokens / reserve.Supplied, value => value.Pledged)))
        {
            // Each mode gets a share, because the highest LTV is often that of the safest loans.
            var loans = FindLoans([reserve.Index]).DistinctBy(loan => loan.Mode.Name);
            Add([.. loans], loan => tokens * reserve.Asset.Price * loan.Mode.LoanToValue);
        }
    }

    private void FillDebt(Reserve reserve)
    {
        var tokens = GetNewDebt(_reserves, reserve);
        if (tokens > 0 && !TryScale(reserve, tokens / reserve.Borrowed, value => value.Debt))
        {
            // The risk of a dollar loan lies in its collateral, and that of any other loan in the borrowed asset.
            var collaterals = _reserves.All.OrderByDescending(r => IsDollar(r.Index) != IsDollar(reserve.Index))
                .ThenByDescending(other => other.Supplied * other.Asset.Price).Select(other => other.Index);
            var loans = FindLoans(collaterals).Where(loan => loan.Debt == reserve.Index);
            Add([.. loans.Take(1)], _ => tokens * reserve.Asset.Price);
        }
    }

    private void FillMode(BookMode mode)
    {
        var room = BookReserves.GetDebtRoom(mode);
        if (room is 0 or Quantity.None || mode.LoanToValue == 0)
        {
            return;
        }

        var rows = _book.Accounts.Index().Where(row => row.Item.Mode == mode.Name && row.Item.HasDebt).ToList();
        if (rows.Count > 0 && mode.Debt > 0)
        {
            rows.ForEach(row => _scales[row.Index] = Math.Max(_scales[row.Index], 1 + room / mode.Debt.Value));
            return;
        }

        var loans = FindLoans(mode.Collateral).Where(loan => loan.Mode.Name == mode.Name);
        Add([.. loans.DistinctBy(loan => loan.Collateral)], _ => room);
    }

    /// <summary>Scales the borrowers that hold an asset on one side. Returns false if there are none.</summary>
    private bool TryScale(Reserve reserve, double growth, Func<AccountValue, double> getSide)
    {
        var onlyAsset = new double[_prices.Length];
        onlyAsset[reserve.Index] = reserve.Asset.Price;
        var shares = new double[_scales.Length];
        var total = 0.0;
        var weightedTotal = 0.0;
        foreach (var (row, account) in _book.Accounts.Index())
        {
            if (getSide(_book.Evaluate(account, onlyAsset)) is > 0 and var held && account.HasDebt)
            {
                shares[row] = held / getSide(_book.Evaluate(account, _prices));
                total += held;
                weightedTotal += held * shares[row];
            }
        }

        if (total == 0 || !double.IsFinite(growth))
        {
            return false;
        }

        foreach (var (row, share) in shares.Index())
        {
            _scales[row] = Math.Max(_scales[row], 1 + growth * share * total / weightedTotal);
        }

        return true;
    }

    /// <summary>Lists the possible loans against some assets. In each mode, the riskiest debt comes first.</summary>
    private IEnumerable<NewLoan> FindLoans(IEnumerable<int> collaterals)
    {
        IEnumerable<int> RankDebts(BookMode mode, int collateral) => mode.Borrowable
            .Where(debt => debt != collateral && _reserves.IsLent(debt) && IsPriced(debt))
            .OrderBy(debt => _book.Assets[debt].Factor == _book.Assets[collateral].Factor)
            .ThenByDescending(IsDollar).ThenByDescending(debt => _reserves.All[debt].Borrowed * _prices[debt]);

        return
            from collateral in collaterals.Where(IsPriced)
            from mode in _reserves.GetOpenModes(collateral)
            where BookReserves.GetDebtRoom(mode) > 0
            from debt in RankDebts(mode, collateral)
            select new NewLoan(collateral, mode, debt);
    }

    private bool IsDollar(int asset) => _book.Assets[asset].Factor == BookAsset.DollarFactor;

    private bool IsPriced(int asset) =>
        IsDollar(asset) || _book.Pricing?.Factors.Contains(_book.Assets[asset].Factor) != false;

    /// <summary>Adds the new accounts, which take the given loans in turn.</summary>
    /// <param name="loans">The loans.</param>
    /// <param name="getTotalDebt">Returns the debt in dollars with which one of them would fill the cap.</param>
    private void Add(NewLoan[] loans, Func<NewLoan, double> getTotalDebt)
    {
        for (var number = 0; number < NewAccounts && loans.Length > 0; number++)
        {
            var loan = loans[number % loans.Length];
            var mode = loan.Mode;
            var debt = Math.Min(getTotalDebt(loan), BookReserves.GetDebtRoom(mode)) / NewAccounts;
            var tokens = debt / (BorrowerDraws.UsableShare * mode.LoanToValue) / _prices[loan.Collateral];
            var isOwn = mode.Name == BookReserves.OwnTerms;
            Holding[] holdings =
            [
                new(loan.Collateral, tokens, Borrowed: 0, isOwn ? null : mode.Threshold, isOwn ? null : mode.Bonus),
                new(loan.Debt, Supplied: 0, debt / _prices[loan.Debt], Threshold: null, Bonus: null),
            ];
            _added.Add(new BookAccount($"new-{_added.Count + 1}", [.. holdings.OrderBy(holding => holding.Asset)]));
        }
    }

    private BookAccount Grow(BookAccount account, int row)
    {
        var mode = _reserves.Modes.FirstOrDefault(candidate => candidate.Name == account.Mode);
        var withinDebtCap = mode?.Debt > 0 ? 1 + BookReserves.GetDebtRoom(mode) / mode.Debt.Value : Quantity.None;
        var scale = Math.Min(_scales[row], withinDebtCap);
        return account.Scale(scale, scale);
    }

    private sealed record NewLoan(int Collateral, BookMode Mode, int Debt);
}
