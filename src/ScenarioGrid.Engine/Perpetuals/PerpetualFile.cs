using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Perpetuals;

/// <summary>The book of one market in a file of perpetual positions, with the checks that span several rows.</summary>
/// <remarks>All limits are assumed. A mistake in units multiplies an amount by at least a million, so they can be far
/// from any real position.</remarks>
internal sealed class PerpetualFile
{
    private const double MaxPlausibleValue = 2e10;
    private const double MaxPlausiblePrice = 1e9;
    private const double MaxEntryRatio = 1e4;
    private const double MaxMedianLeverage = 1000;
    private const double MaxMarkPriceDifference = 0.01;
    private const double MaxUnderwaterShare = 0.2;
    private const int MaxListedMarkets = 20;

    private readonly string _name;
    private readonly PerpetualFileOptions _options;
    private readonly DiagnosticBag _problems;
    private readonly Dictionary<string, CrossAccount> _crossAccounts = new(StringComparer.OrdinalIgnoreCase);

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
    public static LoadedPerpetualBook? Read(
        string path, string name, PerpetualFileOptions options, DiagnosticBag problems) =>
        PerpetualReader.Read(path, name, options, problems) is { } rows
            ? new PerpetualFile(name, options, problems).CreateBook(rows)
            : null;

    private static string Dollars(double value) => QuantityFormat.Text(value, Usd.Info);

    private static string Percent(double share) => $"{QuantityFormat.Number(100 * share)} %";

    private LoadedPerpetualBook? CreateBook(List<PerpetualFileRow> all)
    {
        var errorsBefore = _problems.Count;
        if (SelectMarket(all) is not { } rows || !CheckUnits(all, rows))
        {
            return null;
        }

        var markPrice = FindMarkPrice(rows);
        all.FindAll(row => row.Backing == Backing.AccountValue).ForEach(AddToCrossAccount);
        var shared = rows.FindAll(
            row => row.Backing == Backing.AccountValue && _crossAccounts[row.Account].Positions > 1);
        if (shared.Count > 0 && _options.MarkPrice is not null && rows.Count < all.Count)
        {
            Error(shared[0], "MISSING_PRICE", $"{Diagnostic.Quote(shared[0].Account)} has several cross-margined "
                + "positions, which needs the prices of all markets; replace the key markPrice by a column");
        }

        if (_problems.Count > errorsBefore)
        {
            return null;
        }

        var book = new PerpetualBook(markPrice, [.. rows.Select(row => CreatePosition(row, markPrice))]);
        CheckSolvency(book, rows);
        var sharedShare = Math.Min(shared.Sum(row => row.Value) / rows.Sum(row => row.Value), 1);
        return _problems.Count > errorsBefore ? null : new(book, all.Count - rows.Count, sharedShare);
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
        if (_options.Market is null && markets.Count > 1)
        {
            Error(rows.First(row => row.Market != markets[0]), "SEVERAL_MARKETS", $"the file has the markets {listed}, "
                + "but an instance simulates one; select it with the key market, and add an instance for each other");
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
    private bool CheckUnits(List<PerpetualFileRow> all, List<PerpetualFileRow> selected)
    {
        const string Advice = "; give sizes in whole tokens and all other amounts in dollars, not in base units";
        foreach (var row in _options.MarkPrice is null ? all : selected)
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

        var median = selected.OrderBy(row => Math.Abs(row.Amount) / row.Value).ElementAt(selected.Count / 2);
        var marginRatio = Math.Abs(median.Amount) / median.Value;
        if (marginRatio is > MaxMedianLeverage or < 1 / MaxMedianLeverage)
        {
            Error(median, "BASE_UNITS", "this position has the median leverage, with a value of "
                + $"{Dollars(median.Value)} and a margin of {Dollars(median.Amount)}{Advice}");
            return false;
        }

        return true;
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

    private void AddToCrossAccount(PerpetualFileRow row)
    {
        var account = _crossAccounts.GetValueOrDefault(row.Account, new CrossAccount(row, 0, 0));
        _crossAccounts[row.Account] = new CrossAccount(account.First, account.Value + row.Value, account.Positions + 1);
        if (row.Amount != account.First.Amount)
        {
            Error(row, "INCONSISTENT_ACCOUNT", FormattableString.Invariant(
                $"accountValue differs from that of {Diagnostic.Quote(row.Account)} in line {account.First.Line}; ")
                + "repeat the equity of the whole account in each of its cross-margined rows");
        }
    }

    /// <summary>Creates a position. An account's shared equity is divided in proportion to position value.</summary>
    private PerpetualPosition CreatePosition(PerpetualFileRow row, double markPrice)
    {
        var profit = row.Size * (markPrice - row.EntryPrice);
        var collateral = row.Backing switch
        {
            Backing.Collateral => row.Amount,
            Backing.Equity => row.Amount - profit,
            _ => row.Amount * (row.Value / _crossAccounts[row.Account].Value) - profit,
        };
        return new PerpetualPosition(row.Size, row.EntryPrice, collateral);
    }

    private void CheckSolvency(PerpetualBook book, List<PerpetualFileRow> rows)
    {
        var underwater = rows.Where((_, index) => book.Positions[index].GetEquity(book.MarkPrice) < 0).ToList();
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

    /// <summary>The first row, the total value and the number of an account's cross-margined positions.</summary>
    private readonly record struct CrossAccount(PerpetualFileRow First, double Value, int Positions);
}
