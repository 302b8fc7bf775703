using System.Globalization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Options;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The reader of the file of an options desk or exchange, with one row per account and contract.</summary>
public sealed class DeskReader
{
    /// <summary>The largest number of rows.</summary>
    internal const int MaxRows = 50_000;

    /// <summary>The largest size in coins, and the largest price or equity in dollars.</summary>
    internal const double MaxAmount = 1e12;

    /// <summary>The notional value of a position per dollar of equity above which its unit is rejected.</summary>
    private const double MaxLeverage = 1000;

    /// <summary>The largest relative difference between a mark price and a forward that expires now.</summary>
    private const double MaxBasis = 0.05;

    /// <summary>The increase of <see cref="MaxBasis"/> per year to the forward's expiry.</summary>
    private const double MaxBasisPerYear = 0.3;

    private static readonly FileColumn Market = new("market", "instrument_name", "instrument", "symbol");
    private static readonly FileColumn MarkPrice = new("markPrice") { IsOptional = true, IsInDollars = true };
    private static readonly FileColumn AccountValue = new("accountValue") { IsOptional = true, IsInDollars = true };
    private static readonly FileColumn MarginMode = new("marginMode") { IsOptional = true };

    private static readonly FileColumn MaintenanceMargin =
        new("maintenanceMargin") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn[] Columns =
        [.. PositionCells.Columns, Market, MarkPrice, AccountValue, MarginMode, MaintenanceMargin];

    /// <summary>The headers of well-known columns that the quotes and the account's value replace.</summary>
    private static readonly string[] Redundant =
    [
        .. PositionCells.Redundant.Except([MaintenanceMargin.Name]),
        "entryPrice", "averagePrice", "collateral", "unrealizedPnl", "liquidationPrice",
    ];

    private readonly ColumnFile _file;
    private readonly PositionCells _cells;
    private readonly OptionChain _chain;
    private readonly bool _hasOneUnderlying;
    private readonly List<Row> _rows = [];
    private readonly Dictionary<(string Account, ContractName Contract), Row> _positions = [];
    private readonly Dictionary<string, Row> _firstRows = [];
    private readonly Dictionary<ContractName, Row> _marks = [];
    private int? _firstMarkedOptionLine;

    private DeskReader(ColumnFile file, OptionChain chain, bool hasOneUnderlying)
    {
        _file = file;
        _cells = new PositionCells(file);
        _chain = chain;
        _hasOneUnderlying = hasOneUnderlying;
    }

    /// <summary>The standard names of the columns of the positions.</summary>
    public static IReadOnlyList<string> ColumnNames { get; } = [.. Columns.Select(column => column.Name)];

    /// <summary>The standard names of the columns of the quotes. None is also a column of the positions.</summary>
    public static IReadOnlyList<string> QuoteColumnNames => OptionQuoteFile.ColumnNames;

    /// <summary>Reads two files that a command names. Returns null after reporting an error.</summary>
    /// <param name="positionsPath">The path of the file of positions.</param>
    /// <param name="quotesPath">The path of the file of option quotes.</param>
    /// <param name="hasOneUnderlying">Whether a second underlying is an error, as it is for a simulation.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    /// <param name="options">The user's names for the columns of both files, or null.</param>
    public static DeskBook? Read(
        string positionsPath, string quotesPath, bool hasOneUnderlying, DiagnosticBag problems,
        PositionFileOptions? options = null)
    {
        var names = (options ?? new PositionFileOptions { IsFromCommandLine = true }).PositionHeaders;
        DataFileKeys CreateKeys(string path, IReadOnlyList<string> known) =>
            new(new SpecScalar(null, "", path, 1, 1, path, isPlain: true, textColumn: 0), [], problems)
            {
                Names = names with { Headers = names.Headers.Where(pair => known.Contains(pair.Key)).ToDictionary() },
            };

        // A command may read any file that its user names.
        static InputFolders Allow(string path) =>
            new(Directory.GetCurrentDirectory(), Path.GetDirectoryName(RealPath.Resolve(path)));

        return OptionQuoteFile.ReadChain(CreateKeys(quotesPath, QuoteColumnNames), Allow(quotesPath)) is { } quotes
            ? Read(CreateKeys(positionsPath, ColumnNames), Allow(positionsPath), quotes, hasOneUnderlying)
            : null;
    }

    /// <summary>Reads the file that a campaign's keys name. Returns null after reporting an error.</summary>
    internal static DeskBook? Read(
        DataFileKeys keys, InputFolders folders, List<OptionQuoteRow> quotes, bool hasOneUnderlying)
    {
        using var file = keys.Open(folders, Columns, Redundant);
        if (file is null)
        {
            return null;
        }

        var reader = new DeskReader(file, new(quotes), hasOneUnderlying);
        reader._cells.CheckHeader(keys.Names.Advice);
        if (!file.Has(AccountValue))
        {
            file.ReportMissing("the header lacks 'accountValue', which exchanges report separately; "
                + $"add the account's equity in dollars to every row. {keys.Names.Advice}");
        }

        return file.HasErrors ? null : reader.ReadBook(keys.Problems);
    }

    private static string Format(double amount) => amount.ToString("G9", CultureInfo.InvariantCulture);

    private static DeskHoldings Collect(IEnumerable<Row> account, DeskMarket market)
    {
        var rows = account.Where(row => row.Contract.Underlying == market.Name).ToList();
        var coins = rows.Where(row => row.Contract.IsCoin).Sum(row => row.Size);
        var futures = rows.Where(row => row is { Contract.IsCoin: false, Option: null })
            .Select(row => new DeskFuture(row.Size, row.Price ?? market.Spot, row.Years));
        var options = rows.Select(row => row.Option).OfType<DeskOption>();
        return new DeskHoldings(market.Spot, coins, [.. futures], [.. options]);
    }

    private DeskBook? ReadBook(DiagnosticBag problems)
    {
        while (_file.Read())
        {
            if (_rows.Count == MaxRows)
            {
                _file.Error(null, "TOO_MANY_ROWS", $"the file may have at most {MaxRows} positions; keep the large "
                    + "accounts, and replace the small ones by a sample that is scaled up");
                break;
            }

            if (ReadRow() is { } row && AgreesWithEarlierRows(row) && AddQuote(row) is { } quoted && IsInCoins(quoted))
            {
                Add(quoted);
            }
        }

        if (!_file.HasErrors && !_rows.Exists(row => row.Option is not null))
        {
            problems.Add(_file.Name, 1, 1, "NO_EFFECT", "the file has no option, so the quotes apply to nothing; "
                + "name options as Deribit does, such as BTC-27MAR26-60000-P");
        }

        _cells.WarnOfClosedPositions(problems);
        if (_firstMarkedOptionLine is { } line)
        {
            problems.Warn(_file.Name, line, 1, "UNUSED_COLUMN",
                $"the markPrice of options is not used, because {_chain.File} gives their value");
        }

        return _file.HasErrors ? null : CreateBook();
    }

    private void Add(Row row)
    {
        _rows.Add(row);
        _positions.Add((row.Account, row.Contract), row);
        _firstRows.TryAdd(row.Account, row);
        if (row.Price is not null)
        {
            _marks.TryAdd(row.Contract, row);
        }
    }

    private DeskBook CreateBook()
    {
        var markets = _rows.GroupBy(row => row.Contract.Underlying).Select(CreateMarket).ToList();
        DeskAccount CreateAccount(IGrouping<string, Row> rows) =>
            new(rows.Key, rows.First().AccountValue, markets.ConvertAll(market => Collect(rows, market)))
            {
                HasPortfolioMargin = rows.First().Margin.IsPortfolio,
                MaintenanceMargin = rows.First().Margin.Maintenance,
            };

        var accounts = _rows.GroupBy(row => row.Account).Select(CreateAccount);
        return new DeskBook(DateTime.UnixEpoch.AddSeconds(_chain.Time), markets, [.. accounts], _chain.NamesAssets);
    }

    /// <summary>Takes the spot price from the coin, or else the perpetual, or else the first forward.</summary>
    private DeskMarket CreateMarket(IGrouping<string, Row> rows)
    {
        var marked = rows.Where(row => row.Price is not null && row.Years is null).ToList();
        var mark = marked.Find(row => row.Contract.IsCoin) ?? marked.FirstOrDefault();
        var spot = mark?.Price ?? _chain.FindFirstExpiry(rows.Key)?.Forward ?? rows.First().Price;
        return new DeskMarket(rows.Key, spot.GetValueOrDefault(), _chain.FindMonthVolatility(rows.Key));
    }

    private Row? ReadRow()
    {
        var size = Bound(PositionCells.Size, _cells.ReadSize(_file.Text(Market), MarkPrice));
        if (size == 0)
        {
            return null;
        }

        var account = _cells.ReadAccount();
        var contract = ReadContract();
        var value = Bound(AccountValue, _file.Positive(AccountValue));
        var hasMark = !_file.IsEmpty(MarkPrice);
        var isOption = contract?.Strike is not null;
        var mark = hasMark && !isOption ? Bound(MarkPrice, _file.Positive(MarkPrice)) : null;
        _firstMarkedOptionLine ??= hasMark && isOption ? _file.Line : null;
        var isMarkInvalid = hasMark && !isOption && mark is null;
        if (account is null || contract is null || size is null || value is null || isMarkInvalid)
        {
            return null;
        }

        return new Row(_file.Line, account, contract, size.Value, value.Value)
        {
            Price = mark,
            Years = _chain.GetYears(contract),
            Margin = ReadMargin(),
        };
    }

    /// <summary>Reads the margin of the account. In exports of Deribit and ccxt, these columns are a position's.
    /// </summary>
    private (bool? IsPortfolio, double? Maintenance) ReadMargin()
    {
        if (_file.Header(Market).ToUpperInvariant() is "INSTRUMENT_NAME" or "SYMBOL")
        {
            return default;
        }

        var mode = _file.Text(MarginMode).ToUpperInvariant();
        if (mode is not ("STANDARD" or "PORTFOLIO") && !_file.IsEmpty(MarginMode))
        {
            _cells.Contradict(MarginMode, "write standard or portfolio, or ignore this column");
        }

        var maintenance = _file.IsEmpty(MaintenanceMargin) ? null : _file.NonNegative(MaintenanceMargin);
        return (_file.IsEmpty(MarginMode) ? null : mode == "PORTFOLIO", Bound(MaintenanceMargin, maintenance));
    }

    private double? Bound(FileColumn column, double? value) => value is > MaxAmount or < -MaxAmount
        ? _file.Invalid(column, "OUT_OF_RANGE", "write whole coins and dollars, and no base units")
        : value;

    private ContractName? ReadContract()
    {
        var text = _file.RequiredText(Market);
        var contract = ContractName.Parse(text ?? "");
        if (text is not null && contract is null)
        {
            _file.Invalid(Market, "UNKNOWN_CONTRACT",
                "write Deribit's name, such as BTC-27MAR26-60000-P, BTC-27MAR26 or BTC-PERPETUAL, or Derive's, such as "
                + "BTC-20260327-60000-P or BTC-PERP, or BTC for coins");
        }

        return contract;
    }

    private bool AgreesWithEarlierRows(Row row)
    {
        if (_positions.GetValueOrDefault((row.Account, row.Contract)) is { } original)
        {
            return Reject(
                Market, "DUPLICATE_ROW", $"the account also holds it in line {original.Line}, so add the two sizes");
        }

        var first = _firstRows.GetValueOrDefault(row.Account, row);
        if (first.Margin != row.Margin)
        {
            var column = first.Margin.IsPortfolio != row.Margin.IsPortfolio ? MarginMode : MaintenanceMargin;
            return Reject(column, "INCONSISTENT_COLUMNS", $"line {first.Line} differs for this account, so write the "
                + "value for the whole account in each of its rows, or ignore this column");
        }

        if (first.AccountValue != row.AccountValue)
        {
            return Reject(AccountValue, "OUT_OF_RANGE", $"line {first.Line} gives {Format(first.AccountValue)} for "
                + "this account, so write the value of the whole account in each of its rows");
        }

        var marked = _marks.GetValueOrDefault(row.Contract);
        if (row.Price is not null && marked?.Price is { } price && price != row.Price)
        {
            return Reject(
                MarkPrice, "OUT_OF_RANGE", $"line {marked.Line} gives {Format(price)}, so use the marks of one time");
        }

        if (_rows.Count == 0 || _rows[0].Contract.Underlying == row.Contract.Underlying)
        {
            return true;
        }

        if (_hasOneUnderlying)
        {
            return Reject(Market, "SEVERAL_UNDERLYINGS", "a simulation has one underlying, and line "
                + $"{_rows[0].Line} has {_rows[0].Contract.Underlying}. Write one file per underlying");
        }

        return _chain.NamesAssets || Reject(
            Market, "SEVERAL_UNDERLYINGS", $"with several underlyings, {_chain.File} needs the column asset");
    }

    /// <summary>Returns the row with its quote or its price, or null after reporting an error.</summary>
    private Row? AddQuote(Row row)
    {
        if (row.Years <= 0)
        {
            Reject(Market, "EXPIRED", $"it expired before the quotes of {PriceBars.FormatTime(_chain.Time)} UTC. "
                + "Remove it, or use quotes from the time of the positions");
            return null;
        }

        if (row.Contract.Strike is { } strike)
        {
            return AddOption(row, strike);
        }

        var expiry = _chain.FindExpiry(row.Contract).FirstOrDefault();
        var nearest = expiry ?? _chain.FindFirstExpiry(row.Contract.Underlying);
        if (row.Price is { } mark)
        {
            return nearest is null || IsNearForward(mark, row.Years ?? 0, nearest) ? row : null;
        }

        if ((row.Years is null ? nearest : expiry) is null)
        {
            Reject(Market, "NO_QUOTE", $"{_chain.File} has no forward for it, so give its markPrice");
            return null;
        }

        return row with { Price = expiry?.Forward };
    }

    private Row? AddOption(Row row, double strike)
    {
        var quotes = _chain.FindQuotes(row.Contract);
        if (quotes is [{ Quote: { } quote } only] && row.Years is { } years)
        {
            var sign = row.Contract.IsCall ? 1 : -1;
            return row with { Option = new DeskOption(row.Size, sign, strike, years, only.Forward, quote.Volatility) };
        }

        if (quotes is [var first, var second, ..])
        {
            Reject(Market, "SEVERAL_QUOTES", $"{_chain.File} quotes it in lines {first.Line} and {second.Line}. "
                + "Keep the quotes of one time only");
            return null;
        }

        Reject(Market, "NO_QUOTE", $"{_chain.File} has no implied volatility for it. Add its quote, or check the name");
        return null;
    }

    private bool IsNearForward(double mark, double years, OptionQuoteRow quote)
    {
        var yearsApart = Math.Abs((quote.Expiry - _chain.Time) / Tick.SecondsPerYear - years);
        return Math.Abs(mark / quote.Forward - 1) <= MaxBasis + MaxBasisPerYear * yearsApart
            || Reject(MarkPrice, "OUT_OF_RANGE", $"the forward in line {quote.Line} of {quote.File} is "
                + $"{Format(quote.Forward)}, so use positions and quotes of the same time, in dollars");
    }

    /// <summary>Rejects a size that must be in dollars, which is how Deribit reports inverse futures.</summary>
    /// <remarks>Exchanges define the notional of an option in different ways, so it is not compared.</remarks>
    private bool IsInCoins(Row row)
    {
        var price = row.Option?.Forward ?? row.Price ?? _chain.FindFirstExpiry(row.Contract.Underlying)?.Forward;
        var isDeribit = _file.Header(Market).Equals("instrument_name", StringComparison.OrdinalIgnoreCase);
        if (isDeribit && row is { Option: null, Contract.IsCoin: false } && !_cells.ConfirmsCoins())
        {
            return false;
        }

        if (row.Option is null && price is { } mark && !_cells.AgreesWithNotional(row.Size, mark))
        {
            return false;
        }

        // A buyer has paid for its options, however large their notional value is.
        return row is { Option: not null, Size: > 0 } || Math.Abs(row.Size) * price <= MaxLeverage * row.AccountValue
            || Reject(PositionCells.Size, "OUT_OF_RANGE", $"that is over {MaxLeverage} times the account's value. "
                + "Write sizes in coins, or add Deribit's size_currency, and write accountValue in dollars");
    }

    /// <summary>Reports an error that quotes a cell of the current row, and returns false.</summary>
    private bool Reject(FileColumn column, string code, string advice)
    {
        _file.Invalid(column, code, advice);
        return false;
    }

    private sealed record Row(int Line, string Account, ContractName Contract, double Size, double AccountValue)
    {
        /// <summary>The price of a coin or a future in dollars, or null if it is the spot price.</summary>
        public double? Price { get; init; }

        /// <summary>The time to expiry, or null if there is no expiry.</summary>
        public double? Years { get; init; }

        /// <summary>The position with its quote, or null if it is not an option.</summary>
        public DeskOption? Option { get; init; }

        /// <summary>The margin mode and the maintenance margin of the account, as far as the file gives them.</summary>
        public (bool? IsPortfolio, double? Maintenance) Margin { get; init; }
    }
}
