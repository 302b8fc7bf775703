using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The reader of the account and the signed size of a position in an exchange's export.</summary>
/// <remarks>
/// Exchanges state a size in tokens, in contracts or in dollars, with or without a sign. The other columns of a row
/// reveal which, and a contradiction between them is an error. It usually affects all rows, so it is reported once.
/// </remarks>
/// <param name="file">The file, which was opened with <see cref="Columns"/>.</param>
internal sealed class PositionCells(ColumnFile file)
{
    /// <summary>The smallest size or price, which keeps all ratios finite.</summary>
    public const double MinAmount = 1e-30;

    /// <summary>The difference between two columns, as a share of the position, that is accepted (assumed).</summary>
    public const double Tolerance = 0.02;

    /// <summary>The name of the only account of a file that names none.</summary>
    private const string OnlyAccount = "main";

    private static readonly FileColumn Side = new("side", "direction", "positionSide", "isLong") { IsOptional = true };
    private static readonly FileColumn SizeCurrency = new("sizeCurrency") { IsOptional = true };
    private static readonly FileColumn Contracts = new("contracts") { IsOptional = true };
    private static readonly FileColumn ContractSize = new("contractSize") { IsOptional = true };

    /// <summary>The exchange's own response, which ccxt keeps beside its unified columns.</summary>
    private static readonly FileColumn Info = new("info") { IsOptional = true };

    /// <summary>The headers in the positions of ccxt and Deribit that add nothing. The first is a row index.</summary>
    private static readonly string[] RedundantHeaders =
    [
        "", "id", "timestamp", "datetime", "lastUpdateTimestamp", "isolated", "hedged", "leverage", "lastPrice",
        "initialMargin", "initialMarginPercentage", "maintenanceMargin", "maintenanceMarginPercentage", "marginRatio",
        "marginType", "percentage", "realizedPnl", "stopLossPrice", "takeProfitPrice", "kind", "indexPrice",
        "settlementPrice", "averagePriceUsd", "delta", "gamma", "vega", "theta", "interestValue", "openOrdersMargin",
        "floatingProfitLoss", "floatingProfitLossUsd", "realizedProfitLoss", "realizedFunding", "totalProfitLoss",
        "estimatedLiquidationPrice", "positionMargin",
    ];

    private readonly List<int> _closedLines = [];
    private readonly HashSet<FileColumn> _contradicted = [];
    private bool _isNotionalInCoins;

    public static FileColumn Account { get; } =
        new("account", "user", "trader", "address", "wallet") { IsOptional = true, IsIdentifier = true };

    public static FileColumn Size { get; } = new("size", "szi", "sizeInTokens", "positionAmt") { IsOptional = true };

    public static FileColumn Notional { get; } =
        new("notional", "positionValue") { IsOptional = true, IsInDollars = true };

    /// <summary>The columns that this reader uses.</summary>
    public static IReadOnlyList<FileColumn> Columns { get; } =
        [Account, Size, Side, SizeCurrency, Contracts, ContractSize, Notional, Info];

    /// <summary>The headers of well-known columns that need no warning.</summary>
    public static IReadOnlyList<string> Redundant => RedundantHeaders;

    /// <summary>Reports a header without any column of sizes.</summary>
    public void CheckHeader(string advice)
    {
        if (!file.Has(Size) && !file.Has(Contracts) && !file.Has(SizeCurrency))
        {
            file.ReportMissing($"the header lacks 'size', or 'contracts' and 'contractSize'. {advice}");
        }
    }

    /// <summary>Returns the account of the current row, or null after reporting an error.</summary>
    public string? ReadAccount() => file.Has(Account) ? file.RequiredText(Account) : OnlyAccount;

    /// <summary>Returns the size in tokens, which is negative for a short, or null after reporting an error.</summary>
    /// <param name="symbol">The name of the row's market.</param>
    /// <param name="markPrice">The column of mark prices.</param>
    public double? ReadSize(string symbol, FileColumn markPrice)
    {
        var (column, stated) = ReadTokens(UnifiedSymbol.Parse(symbol), markPrice);
        _isNotionalInCoins = column == Notional;
        if (stated == 0)
        {
            _closedLines.Add(file.Line);
            return 0;
        }

        if (stated is not { } size)
        {
            return null;
        }

        if (Math.Abs(size) < MinAmount)
        {
            return file.Invalid(column, "OUT_OF_RANGE", "that is too small for a size; write 0 for a closed position");
        }

        return (file.Has(Side) ? file.Text(Side).ToUpperInvariant() : "BOTH") switch
        {
            "LONG" or "BUY" or "TRUE" or "1" when size < 0 =>
                file.Invalid(column, "NEGATIVE_VALUE", "the size of a long position must not be negative"),
            "LONG" or "BUY" or "TRUE" or "1" or "BOTH" or "NET" => size,
            "SHORT" or "SELL" or "FALSE" or "0" => -Math.Abs(size),
            _ => file.Invalid(Side, "CHOICE", "write long or short, buy or sell, or both for a size with a sign"),
        };
    }

    /// <summary>Returns false after reporting a notional value that the size and the mark price contradict.</summary>
    /// <remarks>Some exchanges value a position at its entry price, which confirms the unit just as well.</remarks>
    public bool AgreesWithNotional(double size, double markPrice, double? entryPrice = null)
    {
        if (file.IsEmpty(Notional) || _isNotionalInCoins)
        {
            return true;
        }

        var value = Math.Abs(size) * markPrice;
        if (file.Number(Notional) is not { } notional)
        {
            return false;
        }

        if (IsNear(notional, value) || IsNear(notional, size * entryPrice))
        {
            return true;
        }

        Contradict(Notional, $"the size times the mark price is {QuantityFormat.Number(value)}. Give the size in "
            + "tokens and the notional in dollars, or name the size 'contracts' beside a 'contractSize'. For ccxt's "
            + "export of Deribit, keep the column 'info'");
        return false;
    }

    /// <summary>Returns false after reporting a size that may be in dollars, as that of Deribit's futures is.</summary>
    public bool ConfirmsCoins()
    {
        if (!file.IsEmpty(SizeCurrency) || !file.IsEmpty(Notional) || file.IsEmpty(Size))
        {
            return true;
        }

        Contradict(Size, "Deribit states the size of a future in dollars. Add its size_currency, or name the column of "
            + "contracts 'market' if the sizes are in coins");
        return false;
    }

    /// <summary>Reports a cell that the other columns contradict, unless its column has been reported.</summary>
    public double? Contradict(FileColumn column, string advice) =>
        _contradicted.Add(column) ? file.Invalid(column, "INCONSISTENT_COLUMNS", advice) : null;

    /// <summary>Warns of the rows that had the size 0.</summary>
    public void WarnOfClosedPositions(DiagnosticBag problems)
    {
        if (_closedLines is [var first, ..])
        {
            problems.Warn(file.Name, first, 1, "CLOSED_POSITIONS", FormattableString.Invariant(
                $"rows with the size 0 are closed positions and are not simulated ({_closedLines.Count:N0})"));
        }
    }

    /// <summary>Returns true if two amounts are known and agree, apart from their signs.</summary>
    private static bool IsNear(double? stated, double? computed) =>
        stated is { } one && computed is { } other
        && Math.Abs(Math.Abs(one) - Math.Abs(other)) <= Tolerance * Math.Abs(other);

    /// <summary>Returns the size in tokens before the side is applied, and the column that gives it.</summary>
    private (FileColumn Column, double? Tokens) ReadTokens(UnifiedSymbol? symbol, FileColumn markPrice)
    {
        if (!file.IsEmpty(SizeCurrency) || !(file.Has(Size) || file.Has(Contracts)))
        {
            var coins = file.Number(SizeCurrency);
            var hasOtherSign = !file.IsEmpty(Size) && file.Number(Size) is { } size && coins is { } known
                && Math.Sign(size) != Math.Sign(known);
            return (SizeCurrency, hasOtherSign ? Contradict(SizeCurrency, "it must have the sign of size") : coins);
        }

        var column = file.IsEmpty(Size) && file.Has(Contracts) ? Contracts : Size;
        var stated = file.Number(column);
        if (stated is null or 0)
        {
            return (column, stated);
        }

        return column == Size ? (Size, CheckSize(stated.Value)) : ConvertContracts(symbol, stated.Value, markPrice);
    }

    /// <summary>Converts ccxt's contracts. Deribit's are coins for an option, and dollars for a future.</summary>
    private (FileColumn Column, double? Tokens) ConvertContracts(
        UnifiedSymbol? symbol, double contracts, FileColumn markPrice)
    {
        var isDeribit = file.Text(Info).Contains("instrument_name", StringComparison.Ordinal);
        if (symbol is { IsOption: false } && (isDeribit || symbol.Base == symbol.Settlement))
        {
            return (Notional, ReadNotionalInCoins(contracts, markPrice));
        }

        if (symbol is { IsOption: true } && file.IsEmpty(Info) && file.Number(ContractSize, ifEmpty: 1) != 1)
        {
            return (Contracts, Contradict(Contracts, "ccxt gives Deribit's options in coins, and those of other "
                + "exchanges in contracts. Keep its column 'info', or add a column 'size' in coins"));
        }

        return (Contracts, isDeribit ? contracts : contracts * ReadContractSize());
    }

    /// <summary>Returns the notional of a future that is counted in dollars, if that confirms it to be coins.</summary>
    private double? ReadNotionalInCoins(double contracts, FileColumn markPrice)
    {
        if (!file.IsEmpty(markPrice) && !file.IsEmpty(Notional))
        {
            var coins = file.Number(Notional);
            var dollars = coins * file.Number(markPrice);
            if (IsNear(contracts, dollars) || IsNear(contracts * file.Number(ContractSize, ifEmpty: 1), dollars))
            {
                return Math.CopySign(coins!.Value, contracts);
            }
        }

        return Contradict(Contracts, "the contracts of this future are dollars. Add a column 'size' in coins, and give "
            + "all other amounts in dollars");
    }

    /// <summary>Returns the tokens per contract. If they are not stated, the notional must confirm that it is 1.
    /// </summary>
    private double? ReadContractSize() => file.IsEmpty(ContractSize) && file.IsEmpty(Notional)
        ? Contradict(Contracts, "the tokens per contract are not known. Add 'contractSize', or name this column 'size'")
        : file.Positive(ContractSize, ifEmpty: 1);

    /// <summary>Returns a size, or null after reporting that it could be a number of contracts.</summary>
    private double? CheckSize(double size)
    {
        var isUnconfirmed = file.IsEmpty(Contracts) && file.IsEmpty(Notional) && !file.IsEmpty(ContractSize);
        return isUnconfirmed && file.Number(ContractSize) != 1
            ? Contradict(ContractSize, "'size' could be in contracts. Name it 'contracts', or ignore this column")
            : size;
    }
}
