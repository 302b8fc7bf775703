using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The reader of the rows of a file of perpetual positions. It checks each row on its own.</summary>
internal sealed class PerpetualReader
{
    /// <summary>Hyperliquid's header. It is the equity of an isolated position, but only a requirement of a cross one.
    /// </summary>
    private const string MarginUsed = "marginUsed";

    private static readonly FileColumn Market =
        new("market", "coin", "symbol", "instrumentName") { IsOptional = true };
    private static readonly FileColumn EntryPrice = new("entryPrice", "entryPx", "averagePrice") { IsInDollars = true };
    private static readonly FileColumn MarkPrice = new("markPrice", "markPx") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn Collateral =
        new("collateral", "collateralUsd", "margin") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn Equity = new("equity", MarginUsed) { IsOptional = true, IsInDollars = true };
    private static readonly FileColumn AccountValue = new("accountValue") { IsOptional = true, IsInDollars = true };
    private static readonly FileColumn MarginMode = new("marginMode", "leverageType") { IsOptional = true };

    private static readonly FileColumn TokenCollateral =
        new("tokenCollateral") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn Profit =
        new("unrealizedPnl", "unrealisedPnl") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn Liquidation =
        new("liquidationPrice", "liquidationPx") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn[] Columns =
    [
        .. PositionCells.Columns, Market, EntryPrice, MarkPrice, Collateral, Equity, AccountValue, MarginMode, Profit,
        Liquidation, TokenCollateral,
    ];

    private readonly ColumnFile _file;
    private readonly PerpetualFileOptions _options;
    private readonly Dictionary<PositionKey, int> _lines = [];
    private readonly PositionCells _cells;

    private PerpetualReader(ColumnFile file, PerpetualFileOptions options)
    {
        _file = file;
        _options = options;
        _cells = new PositionCells(file);
    }

    /// <summary>The standard names of the columns.</summary>
    public static IReadOnlyList<string> ColumnNames { get; } = [.. Columns.Select(column => column.Name)];

    /// <summary>True if tiers and a liquidation price can give the equity of an isolated position.</summary>
    private bool DerivesEquity => _options.Markets is not null && _file.Has(Liquidation) && _file.Has(MarginMode);

    private bool EquityNeedsMode =>
        FileHeader.AreEqual(_file.Header(Equity), MarginUsed) && !_options.Columns.Headers.ContainsKey(Equity.Name);

    private string ModeAdvice => $"{_file.Header(Equity)} is the equity only of an isolated position. Write cross or "
        + "isolated in the column marginMode, and give cross positions their account's equity as accountValue";

    /// <summary>Returns the open positions of all markets, or null after reporting at least one error.</summary>
    public static List<PerpetualFileRow>? Read(
        string path, string name, PerpetualFileOptions options, DiagnosticBag problems)
    {
        var names = options.Columns with { Ignored = [.. options.Columns.Ignored, .. PositionCells.Redundant] };
        using var file = ColumnFile.Open(path, name, Columns, problems, names);
        if (file is null)
        {
            return null;
        }

        var reader = new PerpetualReader(file, options);
        reader.CheckHeader();
        if (file.HasErrors)
        {
            return null;
        }

        var rows = new List<PerpetualFileRow>();
        while (file.Read())
        {
            if (reader.ReadRow() is { } row)
            {
                rows.Add(row);
            }
        }

        reader._cells.WarnOfClosedPositions(problems);
        return file.HasErrors ? null : rows;
    }

    private void CheckHeader()
    {
        _cells.CheckHeader(_options.Columns.Advice);
        if (!_file.Has(Collateral) && !_file.Has(Equity) && !_file.Has(AccountValue) && !DerivesEquity)
        {
            _file.ReportMissing("the header lacks 'collateral' (before unrealised profit), 'equity' "
                + "(after it) or 'accountValue' (cross margin). " + _options.Columns.Advice);
        }

        if (EquityNeedsMode && !_file.Has(MarginMode))
        {
            _file.ReportMissing($"the header lacks 'marginMode'; {ModeAdvice}");
        }

        if (!_file.Has(MarkPrice) && !_file.Has(PositionCells.Notional) && _options.MarkPrice is null)
        {
            _file.Error(null, "MISSING_PRICE", ConversionGuide.AppendTo("the header lacks 'markPrice' or 'notional'; "
                + "add one, or give the price at the time of the file under positions, as in markPrice: 2000 USD"));
        }

        if (_file.Has(MarkPrice) && _options.MarkPrice is not null)
        {
            _file.Error(MarkPrice, "DUPLICATE", "both the file and the campaign give markPrice; remove one of them");
        }

        if (!_file.Has(Market) && _options.Markets is not null)
        {
            _file.ReportMissing("the header lacks 'market', which connects a position to its tiers. "
                + _options.Columns.Advice);
        }
        else if (!_file.Has(Market) && _options.Market is not null)
        {
            _file.ReportMissing("the campaign selects a market, but the header lacks 'market'; remove "
                + "the key market if the file has only one");
        }
    }

    private PerpetualFileRow? ReadRow()
    {
        var account = _cells.ReadAccount();
        var market = _file.Has(Market) ? _file.RequiredText(Market) : "";
        var size = _cells.ReadSize(market ?? "", MarkPrice);
        if (size == 0)
        {
            return null;
        }

        if (size is not null && UnifiedSymbol.Parse(market ?? "") is { SettlesInDollars: false } symbol)
        {
            _cells.Contradict(Market, $"its margin is in {symbol.Settlement}, which is not supported. Name the market "
                + $"{symbol.Base}, and give its size in coins and all other amounts in dollars");
            return null;
        }

        var entryPrice = ReadPrice(EntryPrice);
        var markPrice = _options.MarkPrice ?? ReadMarkPrice(size);

        // Exchanges write 0, or nothing, if no price liquidates the position.
        var liquidationPrice = _file.IsEmpty(Liquidation) ? 0 : _file.Number(Liquidation);
        var (backing, amount) = ReadBacking(hasLiquidationPrice: liquidationPrice > 0);
        if (account is null || market is null || size is null || entryPrice is null || markPrice is null
            || amount is null || !_cells.AgreesWithNotional(size.Value, markPrice.Value, entryPrice)
            || ReadProfit(size.Value, entryPrice.Value, markPrice.Value) is not { } profit
            || ReadTokenCollateral(backing, amount.Value) is not { } tokens)
        {
            return null;
        }

        var key = new PositionKey(account.ToUpperInvariant(), market, size > 0);
        if (!_lines.TryAdd(key, _file.Line))
        {
            _file.Error(PositionCells.Account, "DUPLICATE_ROW", FormattableString.Invariant(
                $"{Diagnostic.Quote(account)} already has a position on this side and market in line {_lines[key]}; ")
                + "keep one row, or use two account names if the positions have separate margin");
        }

        return new PerpetualFileRow(_file.Line, account, market)
        {
            Size = size.Value,
            EntryPrice = entryPrice.Value,
            MarkPrice = markPrice.Value,
            Backing = backing,
            Amount = amount.Value,
            TokenCollateral = tokens,
            MayIncludeProfit = backing == Backing.Collateral && profit != 0 && !IsNamed(Collateral),
            LiquidationPrice = liquidationPrice > 0 ? liquidationPrice : null,
        };
    }

    private bool IsNamed(FileColumn column) => _options.Columns.Headers.ContainsKey(column.Name);

    private double? ReadMarkPrice(double? size)
    {
        if (!_file.IsEmpty(MarkPrice) || !_file.Has(PositionCells.Notional))
        {
            return ReadPrice(MarkPrice);
        }

        var price = _file.Number(PositionCells.Notional) / size is { } signed ? Math.Abs(signed) : (double?)null;
        return price < PositionCells.MinAmount
            ? _file.Invalid(PositionCells.Notional, "OUT_OF_RANGE", "give the position's value in USD")
            : price;
    }

    private double? ReadPrice(FileColumn column)
    {
        var price = _file.Positive(column);
        return price < PositionCells.MinAmount
            ? _file.Invalid(column, "OUT_OF_RANGE", "that is too small for a price")
            : price;
    }

    /// <summary>Returns the value of the tokens among the margin, or null after reporting an error.</summary>
    private double? ReadTokenCollateral(Backing backing, double amount)
    {
        var value = _file.IsEmpty(TokenCollateral) ? 0 : _file.NonNegative(TokenCollateral);
        return (value, backing) switch
        {
            ( > PerpetualFile.MaxPlausibleValue, _) =>
                _file.Invalid(TokenCollateral, "BASE_UNITS", "give the tokens' value in dollars, not in base units"),
            ( > 0, Backing.LiquidationPrice) => _cells.Contradict(TokenCollateral, "a liquidation price does not give "
                + "the equity of an account with tokens. Add its collateral or equity"),
            (_, Backing.Collateral) when value > amount => _cells.Contradict(TokenCollateral, "the whole collateral is "
                + $"{QuantityFormat.Number(amount)}. Include the tokens in it, at their market value"),
            _ => value,
        };
    }

    /// <summary>Returns the unrealised profit, or null after reporting that the other columns contradict it.</summary>
    private double? ReadProfit(double size, double entryPrice, double markPrice)
    {
        if (_file.IsEmpty(Profit))
        {
            return 0;
        }

        var stated = _file.Number(Profit);
        var computed = size * (markPrice - entryPrice);
        return stated is { } known && Math.Abs(known - computed) > PositionCells.Tolerance * Math.Abs(size) * markPrice
            ? _cells.Contradict(Profit, $"the size and the two prices give {QuantityFormat.Number(computed)}. "
                + "Check that the size is in tokens, and that a short has a negative size or a 'side'")
            : stated;
    }

    /// <summary>Reads the amount that backs the position. Without a margin mode, exactly one must be given.</summary>
    private (Backing Backing, double? Amount) ReadBacking(bool hasLiquidationPrice)
    {
        var mode = _file.Text(MarginMode).ToUpperInvariant();
        if (!_file.IsEmpty(MarginMode) && mode is not ("CROSS" or "ISOLATED"))
        {
            return (default, _file.Invalid(MarginMode, "CHOICE", "write cross or isolated"));
        }

        var hasCollateral = mode != "CROSS" && !_file.IsEmpty(Collateral);
        var hasEquity = mode != "CROSS" && !_file.IsEmpty(Equity);
        var hasAccountValue = mode != "ISOLATED" && !_file.IsEmpty(AccountValue);
        switch (hasCollateral, hasEquity, hasAccountValue)
        {
            case (true, false, false):
                return (Backing.Collateral, _file.NonNegative(Collateral));
            case (false, true, false) when mode != "ISOLATED" && EquityNeedsMode:
                _file.Error(MarginMode, "MARGIN", $"the margin mode is empty; {ModeAdvice}");
                return (default, null);
            case (false, true, false):
                return (Backing.Equity, _file.Number(Equity));
            case (false, false, true):
                return (Backing.AccountValue, _file.Number(AccountValue));
            case (false, false, false) when mode == "ISOLATED" && DerivesEquity && hasLiquidationPrice:
                return (Backing.LiquidationPrice, 0);
            case (false, false, false) when mode == "CROSS" && !_file.Has(AccountValue):
                return (default, _cells.Contradict(MarginMode, "a cross position needs the column accountValue. Add "
                    + "the equity of the whole account to each of its rows"));
            default:
                _file.Error(null, "MARGIN", "a position needs exactly one of collateral or equity (isolated margin) "
                    + "and accountValue (cross margin); if a row has several, write cross or isolated in marginMode");
                return (default, null);
        }
    }

    private readonly record struct PositionKey(string Account, string Market, bool IsLong);
}
