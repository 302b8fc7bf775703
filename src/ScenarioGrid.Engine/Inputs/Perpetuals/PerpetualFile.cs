using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The accounts in a file of perpetual positions, with the checks that span several rows.</summary>
/// <remarks>All limits are assumed. A mistake in units multiplies an amount by at least a million, so they can be far
/// from any real position.</remarks>
public sealed class PerpetualFile
{
    internal const double MaxPlausibleValue = 2e10;

    private const double MaxPlausiblePrice = 1e9;
    private const double MaxEntryRatio = 1e4;
    private const double MaxMedianLeverage = 1000;
    private const double MaxMarkPriceDifference = 0.01;
    private const double MaxUnderwaterShare = 0.2;
    private const int MaxListedMarkets = 20;

    private readonly string _name;
    private readonly PerpetualFileOptions _options;
    private readonly DiagnosticBag _problems;

    /// <summary>True once an account with positions inside and outside the selected market was reported.</summary>
    private bool _hasSplitAccount;

    private PerpetualFile(string name, PerpetualFileOptions options, DiagnosticBag problems)
    {
        _name = name;
        _options = options;
        _problems = problems;
    }

    /// <summary>Reads a file with one row per position, or returns null after reporting at least one error.</summary>
    /// <param name="path">The path of the CSV or Parquet file.</param>
    /// <param name="name">The file's name in messages.</param>
    /// <param name="options">The user's options.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    public static LoadedMarginBook? Read(string path, string name, PerpetualFileOptions options, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(options);
        var markets = options.Markets is { } file
            ? MarketFile.Read(file.Path, file.Name, options.MarketColumns, problems)
            : [];
        if (PerpetualReader.Read(path, name, options, problems) is not { } rows || markets is null)
        {
            return null;
        }

        var names = UnifiedSymbol.CreateNames(markets.ConvertAll(market => market.Name));
        string Rename(string market) => names.GetValueOrDefault(market, market);
        var renamed = options with { Market = options.Market is { } selected ? Rename(selected) : null };
        return new PerpetualFile(name, renamed, problems).CreateBook(
            rows.ConvertAll(row => row with { Market = Rename(row.Market) }),
            markets.ConvertAll(market => market with { Name = Rename(market.Name) }));
    }

    private static string Dollars(double value) => QuantityFormat.Text(value, Usd.Info);

    private static string Percent(double share) => $"{QuantityFormat.Number(100 * share)} %";

    /// <summary>Returns the rows that share their margin: those of an owner in cross mode, and each other alone.
    /// </summary>
    private static List<PerpetualFileRow[]> GroupAccounts(List<PerpetualFileRow> rows)
    {
        static (string Owner, int Line) GetKey(PerpetualFileRow row) =>
            (row.Account.ToUpperInvariant(), row.Backing == Backing.AccountValue ? 0 : row.Line);
        return [.. rows.GroupBy(GetKey).Select(account => account.ToArray())];
    }

    private static MarginAccount CreateAccount(
        PerpetualFileRow[] rows, List<MarginMarket> markets, Dictionary<string, int> indices)
    {
        var equity = rows[0].GetEquity(markets[indices[rows[0].Market]]);
        var positions = new List<MarginPosition>();
        foreach (var row in rows.OrderBy(row => indices[row.Market]).ThenBy(row => row.Size))
        {
            var market = indices[row.Market];
            equity += row.Size * (markets[market].MarkPrice - row.MarkPrice);
            positions.Add(new MarginPosition(market, row.Size, row.EntryPrice));
        }

        return new MarginAccount(rows[0].Account, equity, positions) { TokenCollateral = rows[0].TokenCollateral };
    }

    private static PerpetualFileRow AsEquity(PerpetualFileRow row) =>
        row.MayIncludeProfit ? row with { Backing = Backing.Equity } : row;

    private static string GetSortKey(MarginAccount account) => FormattableString.Invariant(
        $"{account.Owner.ToUpperInvariant()} {account.Positions[0].Market} {account.Positions[0].IsLong}");

    private LoadedMarginBook? CreateBook(List<PerpetualFileRow> all, List<MarginMarket> listed)
    {
        var errorsBefore = _problems.Count;
        if (SelectMarket(all) is not { } rows || !CheckUnits(rows) || !CheckMarkets(rows, listed))
        {
            return null;
        }

        var markets = PriceMarkets(rows, listed);
        var backed = IncludesProfit(rows, markets) ? all.ConvertAll(AsEquity) : all;
        var accounts = GroupAccounts(backed).FindAll(CheckAccount);
        if (_problems.Count > errorsBefore)
        {
            return null;
        }

        // Sorting by content makes the result independent of the order of the files.
        var indices = markets.Index().ToDictionary(market => market.Item.Name, market => market.Index);
        var entries = accounts.ConvertAll(group => (Rows: group, Account: CreateAccount(group, markets, indices)));
        var bySize = entries.OrderByDescending(entry => entry.Rows.Max(row => row.Value));
        var sorted = bySize.ThenBy(entry => GetSortKey(entry.Account), StringComparer.Ordinal).ToList();
        var book = new MarginBook(markets, sorted.ConvertAll(entry => entry.Account));
        var reconciliation = book.HasTiers ? Reconcile(accounts, markets) : default;
        if (_problems.Count == errorsBefore)
        {
            CheckSolvency(rows, [.. sorted.Where(entry => entry.Account.Equity < 0).SelectMany(entry => entry.Rows)]);
        }

        return _problems.Count > errorsBefore ? null : new(book, all.Count - rows.Count, reconciliation);
    }

    private List<PerpetualFileRow>? SelectMarket(List<PerpetualFileRow> rows)
    {
        if (rows.Count == 0)
        {
            _problems.Add(_name, 1, 1, "NO_POSITIONS", "the file has no open position; check the column of sizes");
            return null;
        }

        var markets = rows.Select(row => row.Market).Distinct().ToList();
        var listed = string.Join(", ", markets.Take(MaxListedMarkets).Select(name => Diagnostic.Quote(name)))
            + (markets.Count > MaxListedMarkets ? " and others" : "");
        if (_options is { Market: null, Markets: not null })
        {
            return rows;
        }

        if (_options.Market is null && markets.Count > 1)
        {
            Error(rows.First(row => row.Market != markets[0]), "SEVERAL_MARKETS", $"the file has the markets {listed}; "
                + "name a file of their margin tiers with the key assets, or select one with the key market");
            return null;
        }

        var market = _options.Market ?? markets[0];
        if (!markets.Contains(market))
        {
            _problems.Add(_name, 1, 1, "UNKNOWN_MARKET", $"no open position is in the market {Diagnostic.Quote(market)}"
                + $"{Suggestion.Text(market, markets)}; the file has {listed}");
            return null;
        }

        if (rows.Find(row => row.Market != market && IsSameName(row.Market, market)) is { } misspelt)
        {
            _problems.Warn(_name, misspelt.Line, 1, "SIMILAR_MARKET", $"{Diagnostic.Quote(misspelt.Market)} is not "
                + $"simulated, because it differs from {Diagnostic.Quote(market)}; use one spelling for one market");
        }

        return rows.FindAll(row => row.Market == market);

        static bool IsSameName(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Reports the first sign of wrong units. It would also cause most other errors.</summary>
    private bool CheckUnits(List<PerpetualFileRow> rows)
    {
        const string Advice = "; give sizes in whole tokens and all other amounts in dollars, not in base units";
        foreach (var row in rows)
        {
            var problem = row switch
            {
                { MarkPrice: > MaxPlausiblePrice } => $"the mark price is {Dollars(row.MarkPrice)}",
                { Value: > MaxPlausibleValue } => $"the position is worth {Dollars(row.Value)}",
                _ when Math.Abs(row.Amount) > MaxPlausibleValue => $"the margin is {Dollars(row.Amount)}",
                _ when Math.Max(row.EntryPrice / row.MarkPrice, row.MarkPrice / row.EntryPrice) > MaxEntryRatio =>
                    $"the entry price is {Dollars(row.EntryPrice)}, but the mark price is {Dollars(row.MarkPrice)}",
                _ => null,
            };
            if (problem is not null)
            {
                Error(row, "BASE_UNITS", problem + Advice);
                return false;
            }
        }

        static double GetValue(PerpetualFileRow[] account) => account.Sum(row => row.Value);
        static double GetMarginRatio(PerpetualFileRow[] account) => Math.Abs(account[0].Amount) / GetValue(account);
        var accounts = GroupAccounts(rows).FindAll(account => account[0].Backing != Backing.LiquidationPrice);
        if (accounts.OrderBy(GetMarginRatio).ElementAtOrDefault(accounts.Count / 2) is { } median
            && GetMarginRatio(median) is > MaxMedianLeverage or < 1 / MaxMedianLeverage)
        {
            Error(median[0], "BASE_UNITS", "this account has the median leverage, with a value of "
                + $"{Dollars(GetValue(median))} and a margin of {Dollars(median[0].Amount)}{Advice}");
            return false;
        }

        return true;
    }

    /// <summary>Reports the first position in each market that the file of markets lacks.</summary>
    private bool CheckMarkets(List<PerpetualFileRow> rows, List<MarginMarket> listed)
    {
        if (_options.Markets is not { } file)
        {
            return true;
        }

        var names = listed.ConvertAll(market => market.Name);
        var unknown = rows.ExceptBy(names, row => row.Market).ToList();
        foreach (var row in unknown.Take(MaxListedMarkets))
        {
            Error(row, "UNKNOWN_MARKET", $"unknown market {Diagnostic.Quote(row.Market)}"
                + $"{Suggestion.Text(row.Market, names)}; list its margin tiers in {file.Name}");
        }

        return unknown.Count == 0;
    }

    /// <summary>
    /// Returns true if the exchange's liquidation prices show that the collateral includes the unrealised profit.
    /// Without such prices, it reports that the file is ambiguous.
    /// </summary>
    private bool IncludesProfit(List<PerpetualFileRow> rows, List<MarginMarket> markets)
    {
        var ambiguous = rows.FindAll(row => row.MayIncludeProfit);
        if (ambiguous.Count == 0)
        {
            return false;
        }

        if (_options.Markets is null
            || !ambiguous.Exists(row => row is { LiquidationPrice: not null, TokenCollateral: 0 }))
        {
            Error(ambiguous[0], "MARGIN", "the collateral may include unrealizedPnl, and no liquidation price shows "
                + $"it. If it does, as in ccxt, use {_options.Columns.Format("equity", "collateral")}. "
                + $"If not, use {_options.Columns.Format("collateral", "collateral")}");
            return false;
        }

        var byName = markets.ToDictionary(market => market.Name);
        return Reconciliation.SumDifferences(ambiguous.Select(AsEquity), byName)
            < Reconciliation.SumDifferences(ambiguous, byName);
    }

    /// <summary>Returns the markets with their mark prices, sorted by name.</summary>
    private List<MarginMarket> PriceMarkets(List<PerpetualFileRow> rows, List<MarginMarket> listed)
    {
        var byMarket = rows.ToLookup(row => row.Market);
        MarginMarket Price(MarginMarket market) => byMarket.Contains(market.Name)
            ? market with { MarkPrice = FindMarkPrice([.. byMarket[market.Name]]) }
            : market;

        var only = rows[0].Market;
        var markets = _options.Markets is null
            ? [new MarginMarket(only, MarkPrice: 1, Factor: $"{only}-PERP")]
            : listed;
        var selected = markets.Where(market => _options.Market is null || market.Name == _options.Market);
        return [.. selected.Select(Price).OrderBy(market => market.Name, StringComparer.Ordinal)];
    }

    /// <summary>Returns the median mark price. An export takes time, so its prices may differ slightly.</summary>
    private double FindMarkPrice(List<PerpetualFileRow> rows)
    {
        var median = rows.Select(row => row.MarkPrice).Order().ElementAt(rows.Count / 2);
        if (rows.Find(row => Math.Abs(row.MarkPrice / median - 1) > MaxMarkPriceDifference) is { } outlier)
        {
            Error(outlier, "INCONSISTENT_PRICE", $"the mark price is {Dollars(outlier.MarkPrice)}, more than "
                + $"{Percent(MaxMarkPriceDifference)} from the median of {Dollars(median)}; the rows must describe "
                + "one market at one time");
        }

        return median;
    }

    /// <summary>Checks the rows that share one margin, and returns true if they are in the selected markets.</summary>
    private bool CheckAccount(PerpetualFileRow[] rows)
    {
        bool IsSelected(PerpetualFileRow row) => _options.Market is null || row.Market == _options.Market;
        if (!Array.Exists(rows, IsSelected))
        {
            return false;
        }

        var owner = Diagnostic.Quote(rows[0].Account);
        bool Differs(PerpetualFileRow row) =>
            row.Amount != rows[0].Amount || row.TokenCollateral != rows[0].TokenCollateral;
        if (Array.Find(rows, Differs) is { } different)
        {
            var isEquity = different.Amount != rows[0].Amount;
            var column = isEquity ? "accountValue" : "tokenCollateral";
            var content = isEquity ? "equity" : "tokens";
            Error(different, "INCONSISTENT_ACCOUNT", FormattableString.Invariant(
                $"{column} differs from that of {owner} in line {rows[0].Line}; ")
                + $"repeat the {content} of the whole account in each of its cross-margined rows");
        }

        if (!_hasSplitAccount && Array.Find(rows, row => !IsSelected(row)) is { } other)
        {
            _hasSplitAccount = true;
            Error(other, "SHARED_MARGIN", $"{owner} shares its margin between {_options.Market} and {other.Market}, so "
                + "one market cannot be simulated alone; replace the key market by assets, a file of margin tiers");
        }

        return true;
    }

    private Reconciliation Reconcile(List<PerpetualFileRow[]> accounts, List<MarginMarket> markets)
    {
        static string Price(double? price) => price is { } known ? $"{QuantityFormat.Number(known)} USD" : "none";
        var (totals, largest) = Reconciliation.Compute(accounts, markets.ToDictionary(market => market.Name));
        if (totals.DifferingShare > Reconciliation.MaxDifferingShare && largest is { Row: var row })
        {
            Error(row, "MARGIN", $"for {Percent(totals.DifferingShare)} of the value, the liquidation price differs by "
                + $"over {Percent(Reconciliation.Tolerance)} from the exchange's. Here it is {Price(largest.Computed)} "
                + $"instead of {Price(row.LiquidationPrice)}. Check the margin tiers, and that no position is missing. "
                + "If 'collateral' already includes the unrealised profit, call it 'equity'");
        }

        return totals;
    }

    private void CheckSolvency(List<PerpetualFileRow> rows, List<PerpetualFileRow> underwater)
    {
        if (underwater.MaxBy(row => row.Value) is not { } largest)
        {
            return;
        }

        var share = underwater.Sum(row => row.Value) / rows.Sum(row => row.Value);
        var message = $"{Percent(share)} of the value is in positions with negative equity at the start. The largest "
            + $"belongs to {Diagnostic.Quote(largest.Account)} and is worth {Dollars(largest.Value)}. Check the mark "
            + "price and the sides, and whether the margin already includes unrealised profit";
        if (share > MaxUnderwaterShare && !_options.AcceptUnderwater)
        {
            Error(largest, "UNDERWATER_BOOK", message + ". If the book is right, set acceptUnderwater: true");
        }
        else
        {
            _problems.Warn(_name, largest.Line, 1, "UNDERWATER_BOOK", message);
        }
    }

    private void Error(PerpetualFileRow row, string code, string message) =>
        _problems.Add(_name, row.Line, 1, code, message);
}
