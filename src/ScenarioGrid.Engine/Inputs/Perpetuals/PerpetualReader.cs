using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The reader of the rows of a file of perpetual positions. It checks each row on its own.</summary>
internal sealed class PerpetualReader
{
    /// <summary>The smallest size or price, which keeps all ratios finite.</summary>
    public const double MinAmount = 1e-30;

    private static readonly FileColumn Account = new("account", "user", "trader", "address", "wallet");
    private static readonly FileColumn Market = new("market", "coin", "symbol") { IsOptional = true };
    private static readonly FileColumn Size = new("size", "szi", "sizeInTokens");
    private static readonly FileColumn Side = new("side", "isLong") { IsOptional = true };
    private static readonly FileColumn EntryPrice = new("entryPrice", "entryPx");
    private static readonly FileColumn MarkPrice = new("markPrice", "markPx") { IsOptional = true };
    private static readonly FileColumn Collateral = new("collateral", "collateralUsd", "margin") { IsOptional = true };
    private static readonly FileColumn Equity = new("equity", "marginUsed") { IsOptional = true };
    private static readonly FileColumn AccountValue = new("accountValue") { IsOptional = true };
    private static readonly FileColumn MarginMode = new("marginMode", "leverageType") { IsOptional = true };
    private static readonly FileColumn Notional = new("notional", "positionValue") { IsOptional = true };
    private static readonly FileColumn Liquidation = new("liquidationPrice", "liquidationPx") { IsOptional = true };

    private static readonly FileColumn[] Columns =
    [
        Account, Market, Size, Side, EntryPrice, MarkPrice, Notional, Collateral, Equity, AccountValue, MarginMode,
        Liquidation,
    ];

    private readonly ColumnFile _file;
    private readonly PerpetualFileOptions _options;
    private readonly Dictionary<PositionKey, int> _lines = [];
    private readonly List<int> _closedLines = [];

    private PerpetualReader(ColumnFile file, PerpetualFileOptions options)
    {
        _file = file;
        _options = options;
    }

    /// <summary>The standard names of the columns.</summary>
    public static IReadOnlyList<string> ColumnNames { get; } = [.. Columns.Select(column => column.Name)];

    /// <summary>True if tiers and a liquidation price can give the equity of an isolated position.</summary>
    private bool DerivesEquity => _options.Markets is not null && _file.Has(Liquidation) && _file.Has(MarginMode);

    /// <summary>Returns the open positions of all markets, or null after reporting at least one error.</summary>
    public static List<PerpetualFileRow>? Read(
        string path, string name, PerpetualFileOptions options, DiagnosticBag problems)
    {
        using var file = ColumnFile.Open(path, name, Columns, problems, options.Columns);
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

        if (reader._closedLines is [var first, ..])
        {
            problems.Warn(name, first, 1, "CLOSED_POSITIONS", FormattableString.Invariant(
                $"rows with the size 0 are closed positions and are not simulated ({reader._closedLines.Count:N0})"));
        }

        return file.HasErrors ? null : rows;
    }

    private void CheckHeader()
    {
        if (!_file.Has(Collateral) && !_file.Has(Equity) && !_file.Has(AccountValue) && !DerivesEquity)
        {
            _file.Error(null, "MISSING_COLUMN", "the header lacks 'collateral' (before unrealised profit), 'equity' "
                + "(after it) or 'accountValue' (cross margin). " + _options.Columns.Advice);
        }

        if (!_file.Has(MarkPrice) && !_file.Has(Notional) && _options.MarkPrice is null)
        {
            _file.Error(null, "MISSING_PRICE", "the header lacks 'markPrice' or 'notional'; add one, or give the price "
                + "at the time of the file under positions, as in markPrice: 2000 USD");
        }

        if (_file.Has(MarkPrice) && _options.MarkPrice is not null)
        {
            _file.Error(MarkPrice, "DUPLICATE", "both the file and the campaign give markPrice; remove one of them");
        }

        if (!_file.Has(Market) && _options.Markets is not null)
        {
            _file.Error(null, "MISSING_COLUMN", "the header lacks 'market', which connects a position to its tiers. "
                + _options.Columns.Advice);
        }
        else if (!_file.Has(Market) && _options.Market is not null)
        {
            _file.Error(null, "MISSING_COLUMN", "the campaign selects a market, but the header lacks 'market'; remove "
                + "the key market if the file has only one");
        }
    }

    private PerpetualFileRow? ReadRow()
    {
        var account = _file.RequiredText(Account);
        var market = _file.Has(Market) ? _file.RequiredText(Market) : "";
        var size = ReadSize();
        if (size == 0)
        {
            _closedLines.Add(_file.Line);
            return null;
        }

        var entryPrice = ReadPrice(EntryPrice);
        var markPrice = _options.MarkPrice ?? ReadMarkPrice(size);

        // Exchanges write 0, or nothing, if no price liquidates the position.
        var liquidationPrice = _file.IsEmpty(Liquidation) ? 0 : _file.Number(Liquidation);
        var (backing, amount) = ReadBacking(hasLiquidationPrice: liquidationPrice > 0);
        if (account is null || market is null || size is null || entryPrice is null || markPrice is null
            || amount is null)
        {
            return null;
        }

        var key = new PositionKey(account.ToUpperInvariant(), market, size > 0);
        if (!_lines.TryAdd(key, _file.Line))
        {
            _file.Error(Account, "DUPLICATE_ROW", FormattableString.Invariant(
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
            LiquidationPrice = liquidationPrice > 0 ? liquidationPrice : null,
        };
    }

    private double? ReadMarkPrice(double? size)
    {
        if (!_file.IsEmpty(MarkPrice) || !_file.Has(Notional))
        {
            return ReadPrice(MarkPrice);
        }

        var price = _file.Number(Notional) / size is { } signed ? Math.Abs(signed) : (double?)null;
        return price < MinAmount ? _file.Invalid(Notional, "OUT_OF_RANGE", "give the position's value in USD") : price;
    }

    private double? ReadPrice(FileColumn column)
    {
        var price = _file.Positive(column);
        return price < MinAmount ? _file.Invalid(column, "OUT_OF_RANGE", "that is too small for a price") : price;
    }

    private double? ReadSize()
    {
        if (_file.Number(Size) is not { } size)
        {
            return null;
        }

        if (size != 0 && Math.Abs(size) < MinAmount)
        {
            return _file.Invalid(Size, "OUT_OF_RANGE", "that is too small for a size; write 0 for a closed position");
        }

        if (size == 0 || !_file.Has(Side))
        {
            return size;
        }

        return _file.Text(Side).ToUpperInvariant() switch
        {
            "LONG" or "BUY" or "TRUE" or "1" when size < 0 =>
                _file.Invalid(Size, "NEGATIVE_VALUE", "the size of a long position must not be negative"),
            "LONG" or "BUY" or "TRUE" or "1" => size,
            "SHORT" or "SELL" or "FALSE" or "0" => -Math.Abs(size),
            _ => _file.Invalid(Side, "CHOICE", "write long or short, or true or false for isLong"),
        };
    }

    /// <summary>Reads the amount that backs the position. Without a margin mode, exactly one must be given.</summary>
    private (Backing Backing, double? Amount) ReadBacking(bool hasLiquidationPrice)
    {
        var mode = _file.Text(MarginMode).ToUpperInvariant();
        if (_file.Has(MarginMode) && mode is not ("CROSS" or "ISOLATED"))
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
            case (false, true, false):
                return (Backing.Equity, _file.Number(Equity));
            case (false, false, true):
                return (Backing.AccountValue, _file.Number(AccountValue));
            case (false, false, false) when mode == "ISOLATED" && DerivesEquity && hasLiquidationPrice:
                return (Backing.LiquidationPrice, 0);
            default:
                _file.Error(null, "MARGIN", "a position needs exactly one of collateral or equity (isolated margin) "
                    + "and accountValue (cross margin); if every row has several, add a column marginMode");
                return (default, null);
        }
    }

    private readonly record struct PositionKey(string Account, string Market, bool IsLong);
}
