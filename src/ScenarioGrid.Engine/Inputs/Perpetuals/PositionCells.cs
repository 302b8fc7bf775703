using System.Text.RegularExpressions;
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
internal sealed partial class PositionCells(ColumnFile file)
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

    /// <summary>The headers in the positions of ccxt and Deribit that add nothing. The first is a row index.</summary>
    private static readonly string[] RedundantHeaders =
    [
        "", "info", "id", "timestamp", "datetime", "lastUpdateTimestamp", "isolated", "hedged", "leverage", "lastPrice",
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
        new("account", "user", "trader", "address", "wallet") { IsOptional = true };

    public static FileColumn Size { get; } = new("size", "szi", "sizeInTokens", "positionAmt") { IsOptional = true };

    public static FileColumn Notional { get; } = new("notional", "positionValue") { IsOptional = true };

    /// <summary>The columns that this reader uses.</summary>
    public static IReadOnlyList<FileColumn> Columns { get; } =
        [Account, Size, Side, SizeCurrency, Contracts, ContractSize, Notional];

    /// <summary>The headers of well-known columns that need no warning.</summary>
    public static IReadOnlyList<string> Redundant => RedundantHeaders;

    /// <summary>Returns the base coin of a symbol of ccxt, such as ETH for ETH/USDT:USDT, or else null.</summary>
    public static string? FindBaseCoin(string symbol) =>
        UnifiedSymbol().Match(symbol) is { Success: true } match ? match.Groups["base"].Value : null;

    /// <summary>Reports a header without any column of sizes.</summary>
    public void CheckHeader(string advice)
    {
        if (!file.Has(Size) && !file.Has(Contracts) && !file.Has(SizeCurrency))
        {
            file.Error(null, "MISSING_COLUMN", $"the header lacks 'size', or 'contracts' and 'contractSize'. {advice}");
        }
    }

    /// <summary>Returns the account of the current row, or null after reporting an error.</summary>
    public string? ReadAccount() => file.Has(Account) ? file.RequiredText(Account) : OnlyAccount;

    /// <summary>Returns the size in tokens, which is negative for a short, or null after reporting an error.</summary>
    /// <param name="symbol">The name of the row's market.</param>
    /// <param name="markPrice">The column of mark prices, or null if inverse futures are not supported.</param>
    public double? ReadSize(string symbol, FileColumn? markPrice = null)
    {
        var (column, stated) = ReadTokens(symbol, markPrice);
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
            + "tokens and the notional in dollars, or add 'contractSize' and name the size 'contracts'");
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

    [GeneratedRegex(@"^(?<base>[A-Za-z0-9]{1,30})/[A-Za-z0-9]{1,30}:(?<settlement>[A-Za-z0-9]{1,30})(?<rest>-.*)?\z")]
    private static partial Regex UnifiedSymbol();

    /// <summary>Returns true if two amounts are known and agree, apart from their signs.</summary>
    private static bool IsNear(double? stated, double? computed) =>
        stated is { } one && computed is { } other
        && Math.Abs(Math.Abs(one) - Math.Abs(other)) <= Tolerance * Math.Abs(other);

    /// <summary>Returns true for ccxt's symbol of a future that settles in its own coin, whose size is in dollars.
    /// </summary>
    private static bool IsInverseFuture(string symbol) =>
        UnifiedSymbol().Match(symbol) is { Success: true, Groups: var parts }
        && parts["base"].Value == parts["settlement"].Value && parts["rest"].Value is not [.., '-', 'C' or 'P'];

    /// <summary>Returns the size in tokens before the side is applied, and the column that gives it.</summary>
    private (FileColumn Column, double? Tokens) ReadTokens(string symbol, FileColumn? markPrice)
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

        if (column == Contracts && IsInverseFuture(symbol))
        {
            return (Notional, ReadInverseSize(symbol, stated.Value, markPrice));
        }

        return (column, column == Contracts ? stated * ReadContractSize() : CheckSize(stated.Value));
    }

    /// <summary>Returns the notional of an inverse future, if its contracts confirm that it is in coins.</summary>
    private double? ReadInverseSize(string symbol, double contracts, FileColumn? markPrice)
    {
        if (markPrice is not null && !file.IsEmpty(markPrice) && !file.IsEmpty(Notional))
        {
            var coins = file.Number(Notional);
            var dollars = coins * file.Number(markPrice);
            if (IsNear(contracts, dollars) || IsNear(contracts * file.Number(ContractSize, ifEmpty: 1), dollars))
            {
                return Math.CopySign(coins!.Value, contracts);
            }
        }

        return Contradict(Contracts, $"{symbol} is an inverse future, whose contracts are dollars. Add a column 'size' "
            + "in coins, and give all other amounts in dollars");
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
