using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The modes of a book that represent Aave's e-mode categories and its isolated assets.</summary>
/// <remarks>
/// An isolated asset keeps its ceiling in e-mode. It is therefore left out of the mode of each category that covers
/// it, and gets a further mode with the category's terms and that ceiling.
/// </remarks>
internal sealed class AaveModes
{
    private readonly AaveReserve[] _reserves;
    private readonly OrderedDictionary<(AaveCategory? Category, AaveReserve? Isolated), BookMode> _modes = [];

    /// <param name="reserves">The reserves, in the order of the book's assets.</param>
    /// <param name="categories">All categories.</param>
    public AaveModes(AaveReserve[] reserves, AaveCategory[] categories)
    {
        _reserves = reserves;
        foreach (var category in categories)
        {
            _modes.Add((category, null), CreateMode(category, reserve => !reserve.IsIsolated));
        }

        foreach (var reserve in reserves.Where(reserve => reserve.IsIsolated))
        {
            var symbol = reserve.Token.Symbol;
            var own = new BookMode($"isolated-{symbol}", FindAssets(other => other == reserve),
                FindAssets(other => other.IsBorrowable), reserve.LoanToValue, reserve.Threshold, reserve.Bonus);
            _modes.Add((null, reserve), Isolate(own, reserve));
            foreach (var category in categories.Where(category => category.Covers(reserve)))
            {
                var mode = Isolate(CreateMode(category, other => other == reserve), reserve);
                _modes.Add((category, reserve), mode with { Name = $"isolatedE{category.Id}-{symbol}" });
            }
        }
    }

    public IReadOnlyList<BookMode> All => _modes.Values;

    /// <summary>Returns the mode of an account, or null. It is isolated if its only collateral has a ceiling.</summary>
    public BookMode? Find(AaveAccount account, AaveCategory? category) =>
        Array.FindAll(account.Balances, balance => balance.ScaledCollateral > 0) is [{ Reserve.IsIsolated: true } only]
            ? _modes.GetValueOrDefault((category, only.Reserve)) ?? _modes[(null, only.Reserve)]
            : _modes.GetValueOrDefault((category, null));

    /// <summary>Creates the mode of a category. Assets with an LTV of 0 are listed only if all have it.</summary>
    private BookMode CreateMode(AaveCategory category, Func<AaveReserve, bool> isWanted)
    {
        var covered = FindAssets(reserve => isWanted(reserve) && category.Covers(reserve));
        var open = Array.FindAll(covered, asset => !category.HasZeroLtv(_reserves[asset]));
        var mode = new BookMode(
            category.Name, open, FindAssets(category.Lends), category.LoanToValue, category.Threshold, category.Bonus);
        return open.Length == 0 && covered.Length > 0 ? mode with { Collateral = covered, LoanToValue = 0 } : mode;
    }

    private BookMode Isolate(BookMode mode, AaveReserve reserve) => mode with
    {
        Borrowable = [.. mode.Borrowable.Where(asset => _reserves[asset].IsBorrowableInIsolation)],
        Debt = reserve.IsolatedDebt,
        DebtCap = reserve.DebtCeiling,
    };

    private int[] FindAssets(Func<AaveReserve, bool> applies) =>
        [.. Enumerable.Range(0, _reserves.Length).Where(asset => applies(_reserves[asset]))];
}
