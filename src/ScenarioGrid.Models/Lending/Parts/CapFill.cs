using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;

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
/// A cap that is hardly used yet, as after a listing, is filled by ten new accounts at the maximum LTV. Ten more take
/// the <see cref="FreedCredit"/> of a higher LTV if it exceeds today's loans.
/// Loans that the terms no longer offer do not grow, and accounts enter a mode that has been opened to them.
/// </para>
/// </remarks>
internal sealed class CapFill
{
    private const int NewAccounts = 10;

    /// <summary>The multiple of today's balances beyond which they say nothing about new ones (assumed).</summary>
    private const double MaxExtrapolation = 100;

    private readonly PositionBook _book;
    private readonly BookReserves _reserves;
    private readonly BookReserves _today;
    private readonly BookAccount[] _accounts;
    private readonly double[] _prices;
    private readonly double[] _scales;
    private readonly List<BookAccount> _added = [];

    private CapFill(PositionBook book, PositionBook today)
    {
        _book = book;
        _reserves = BookReserves.Get(book);
        _today = BookReserves.Get(today);
        _accounts = [.. book.Accounts];
        _prices = book.GetPrices();
        _scales = [.. book.Accounts.Select(_ => 1.0)];
    }

    /// <summary>Returns a book in which some caps are full. It is the same object if nothing can grow.</summary>
    /// <param name="book">A book with one row per borrower.</param>
    /// <param name="today">The same book under the terms of its files.</param>
    /// <param name="caps">The supply, borrow and debt caps to fill. Those that are not set are skipped.</param>
    public static PositionBook Apply(PositionBook book, PositionBook today, IEnumerable<BookSetting> caps)
    {
        var fill = new CapFill(book, today);
        foreach (var cap in caps)
        {
            fill.Fill(cap);
        }

        BookAccount[] accounts = [.. fill._accounts.Select(fill.Grow), .. fill._added];
        return accounts.SequenceEqual(book.Accounts) ? book : book with { Accounts = accounts };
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
            LendFreedCredit(_reserves[cap.Asset].Index);
        }
        else
        {
            FillDebt(_reserves[cap.Asset]);
        }
    }

    private void FillSupply(Reserve reserve)
    {
        var room = GetNewSupply(_reserves, reserve);
        var loans = FindLoans([reserve.Index]).ToList();
        var opened = loans.FindAll(loan => _today.IsLent(loan.Debt) && !IsOfferedToday(loan));
        var unused = opened.GroupBy(loan => loan.Mode.Name).Where(same => !TryEnter([.. same], room)).ToList();

        // Today's deposits can be pledged too if the asset has not been a collateral.
        var tokens = room + (_today.GetOpenModes(reserve.Index).Any() ? 0 : reserve.Supplied);
        double GetDebt(NewLoan loan, double pledged) => pledged * reserve.Asset.Price * loan.Mode.LoanToValue;
        if (tokens <= MaxExtrapolation * SumPledges(_accounts, reserve.Index) && TryScaleSupply(reserve, room))
        {
            Add([.. unused.Select(same => same.First())], loan => GetDebt(loan, room));
            return;
        }

        // Each mode gets a share, because the highest LTV is often that of the safest loans.
        Add([.. loans.DistinctBy(loan => loan.Mode.Name)], loan => GetDebt(loan, tokens));
    }

    private void LendFreedCredit(int asset)
    {
        NewLoan[] riskiestOfEachMode = [.. FindLoans([asset]).DistinctBy(loan => loan.Mode.Name)];
        var freed = riskiestOfEachMode.ToDictionary(
            loan => loan.Mode.Name,
            loan => FreedCredit.GetUnrepresented(_today, asset, loan.Mode.Name, loan.Mode.LoanToValue));
        Add(riskiestOfEachMode, loan => freed[loan.Mode.Name]);
    }

    private bool IsOfferedToday(NewLoan loan) => _today.GetOpenModes(loan.Collateral)
        .Any(mode => mode.Name == loan.Mode.Name && mode.Borrowable.Contains(loan.Debt));

    private double SumPledges(IEnumerable<BookAccount> accounts, int asset) =>
        accounts.Where(account => account.HasDebt).SelectMany(account => account.Holdings)
            .Where(h => h.Asset == asset && _book.Assets[asset].IsPledged(h.Threshold)).Sum(h => h.Supplied);

    /// <summary>Moves the accounts that can use new loans of one mode into it, at the same health factor.</summary>
    /// <returns>False if they are too few to stand for the borrowers who fill the room.</returns>
    private bool TryEnter(NewLoan[] opened, double room)
    {
        var (collateral, mode, _) = opened[0];
        bool Qualifies(BookAccount account) => SumPledges([account], collateral) > 0
            && GetDebts(account).All(mode.Borrowable.Contains)
            && GetDebts(account).Intersect(opened.Select(loan => loan.Debt)).Any();
        bool IsCovered(Holding holding) => holding is { Supplied: > 0, Threshold: not 0 }
            && mode.Name != BookReserves.OwnTerms && mode.Collateral.Contains(holding.Asset);
        Holding Enter(Holding holding) =>
            IsCovered(holding) ? holding with { Threshold = mode.Threshold, Bonus = mode.Bonus } : holding;

        var rows = _accounts.Index().Where(row => Qualifies(row.Item)).ToList();
        foreach (var (row, account) in rows)
        {
            var entered = account with { Mode = mode.Name, Holdings = [.. account.Holdings.Select(Enter)] };
            var before = _book.Evaluate(account, _prices).LiquidationLimit;
            var after = _book.Evaluate(entered, _prices).LiquidationLimit;
            _accounts[row] = before > 0 && after > before ? entered.Scale(deposits: 1, after / before) : account;
        }

        return room <= MaxExtrapolation * SumPledges(rows.Select(row => row.Item), collateral);
    }

    private static IEnumerable<int> GetDebts(BookAccount account) =>
        account.Holdings.Where(holding => holding.Borrowed > 0).Select(holding => holding.Asset);

    /// <summary>Scales the loans against an asset that are still offered. Returns false if none can fill it.</summary>
    private bool TryScaleSupply(Reserve reserve, double room)
    {
        var asset = reserve.Index;
        var stopped = Enumerable.Range(0, _prices.Length)
            .Where(debt => _today.GetMaxLtv(asset, debt) > 0 && _reserves.GetMaxLtv(asset, debt) == 0).ToHashSet();
        bool CanGrow(BookAccount account) => !GetDebts(account).All(stopped.Contains);

        // The remaining loans must fill a raised cap alone. Otherwise they grow as they would under today's terms.
        var isRaised = room > _today.All[asset].SupplyRoom;
        var openShare = isRaised ? SumPledges(_accounts.Where(CanGrow), asset) / SumPledges(_accounts, asset) : 1;
        return room == 0 || (openShare * MaxExtrapolation >= 1
            && TryScale(reserve, room / reserve.Supplied / openShare, value => value.Pledged, CanGrow));
    }

    private void FillDebt(Reserve reserve)
    {
        var tokens = GetNewDebt(_reserves, reserve);
        var isNew = tokens > MaxExtrapolation * reserve.ListedDebt;
        if (tokens > 0 && (isNew || !TryScale(reserve, tokens / reserve.Borrowed, value => value.Debt, _ => true)))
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
        if (mode.Debt > 0 && room <= MaxExtrapolation * rows.Sum(row => _book.Evaluate(row.Item, _prices).Debt))
        {
            rows.ForEach(row => _scales[row.Index] = Math.Max(_scales[row.Index], 1 + room / mode.Debt.Value));
            return;
        }

        var loans = FindLoans(mode.Collateral).Where(loan => loan.Mode.Name == mode.Name);
        Add([.. loans.DistinctBy(loan => loan.Collateral)], _ => room);
    }

    /// <summary>Scales the borrowers that hold an asset on one side. Returns false if there are none.</summary>
    private bool TryScale(
        Reserve reserve, double growth, Func<AccountValue, double> getSide, Func<BookAccount, bool> canGrow)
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

        foreach (var (row, share) in shares.Index().Where(row => canGrow(_accounts[row.Index])))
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
        loans = Array.FindAll(loans, loan => getTotalDebt(loan) > 0);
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
