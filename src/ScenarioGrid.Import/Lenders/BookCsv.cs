using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The lines of the files of an imported book, whose names need no quotes.</summary>
internal sealed class BookCsv
{
    private readonly PositionBook _book;
    private readonly Dictionary<string, BookMode> _modes;

    public BookCsv(PositionBook book)
    {
        _book = book;
        _modes = book.Modes.ToDictionary(mode => mode.Name);
        HasOwnTerms = book.Accounts.Any(account => account.Holdings.Any(holding => NeedsTerms(account, holding)));
    }

    /// <summary>True if the file of positions needs the columns threshold and bonus.</summary>
    public bool HasOwnTerms { get; }

    public IEnumerable<string> FormatAssets()
    {
        yield return "asset,price,threshold,bonus,follows,ltv,supplyCap,borrowCap,cash,protocolFee,supplied,borrowed,"
            + "frozen,borrowable,rateBase,rateKink,rateSlope,rateSlopeHigh,reserveFactor,reallocatable,oracle";
        foreach (var asset in _book.Assets)
        {
            var required = Join(asset.Price, asset.Threshold, asset.Bonus);
            var limits = Join(asset.LoanToValue, asset.SupplyCap, asset.BorrowCap, asset.Cash, asset.ProtocolFee);
            var totals = Join(asset.Supplied, asset.Borrowed);
            var switches = $"{asset.IsFrozen},{asset.IsBorrowable}".ToLowerInvariant();
            var curve = asset.Rates;
            var rates = Join(curve?.Base, curve?.Kink, curve?.Slope, curve?.SlopeHigh, asset.ReserveFactor);
            var oracle = asset.Oracle is { } known ? OracleText.Format(known) : "";
            yield return string.Join(
                ',', asset.Name, required, asset.Factor, limits, totals, switches, rates, Join(asset.Reallocatable),
                oracle);
        }
    }

    public IEnumerable<string> FormatModes()
    {
        string List(IEnumerable<int> assets) => string.Join(' ', assets.Select(asset => _book.Assets[asset].Name));
        yield return "mode,collateral,borrowable,ltv,threshold,bonus,debt,debtCap";
        foreach (var mode in _book.Modes)
        {
            var terms = Join(mode.LoanToValue, mode.Threshold, mode.Bonus, mode.Debt, mode.DebtCap);
            yield return string.Join(',', mode.Name, List(mode.Collateral), List(mode.Borrowable), terms);
        }
    }

    public IEnumerable<string> FormatPositions()
    {
        string Complete(string start, string? mode, string terms) =>
            start + (_modes.Count > 0 ? $",{mode}" : "") + (HasOwnTerms ? $",{terms}" : "");
        yield return Complete("account,asset,supplied,borrowed", "mode", "threshold,bonus");
        foreach (var account in _book.Accounts)
        {
            foreach (var holding in account.Holdings)
            {
                var amounts = Join(holding.Supplied, holding.Borrowed);
                var terms = NeedsTerms(account, holding) ? Join(holding.Threshold, holding.Bonus) : ",";
                yield return Complete(
                    $"{account.Id},{_book.Assets[holding.Asset].Name},{amounts}", account.Mode, terms);
            }
        }
    }

    private static string Join(params double?[] values) =>
        string.Join(',', values.Select(value => value is { } number ? ValueText.Exact(number) : ""));

    private bool NeedsTerms(BookAccount account, Holding holding) => holding.Threshold is not null
        && (account.Mode is null || !_modes[account.Mode].Collateral.Contains(holding.Asset));
}
