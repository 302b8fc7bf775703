using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of the key <c>positions</c> of a holder of options.</summary>
/// <remarks>
/// The table holds the spot price, and then each account: its equity, its margin mode, its stated maintenance margin or
/// -1, its coins, the numbers of its futures and options, and those positions. A perpetual's time to expiry is 0.
/// </remarks>
internal sealed class OptionDeskFormat : IDataFormat
{
    private const int HeaderLength = 6;
    private const int FutureLength = 3;
    private const int OptionLength = 6;

    private static readonly DataKey Quotes = new("quotes", "the option quotes by which the positions are valued");
    private static readonly NumberTable Encoding =
        new("option-desk 2", 1 + (HeaderLength + OptionLength) * DeskReader.MaxRows);

    public Type DataType => typeof(OptionDesk);

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        var keys = new DataFileKeys(node, [Quotes], problems);
        keys.Require(Quotes);
        if (node is not SpecMap map || !map.TryGet(Quotes.Name, out var quotesNode))
        {
            return null;
        }

        var quotes = OptionQuoteFile.ReadChain(new DataFileKeys(quotesNode, OptionQuoteFile.Keys, problems), folders);
        if (quotes is null || DeskReader.Read(keys, folders, quotes, hasOneUnderlying: true) is not { } book)
        {
            return null;
        }

        var desk = book.ToDesk();
        double[] values = [desk.Holdings.Spot, .. desk.Accounts.SelectMany(Flatten)];
        return new ImportedData(Encoding.Encode(values), [$"{desk.Holdings.Options.Count} positions in options"]);
    }

    public IInputData Decode(Table table) => Encoding.Decode(table, ToDesk);

    public DataSummary Describe(Table table)
    {
        var desk = Encoding.Decode(table, ToDesk);
        var holdings = desk.Holdings;
        var firstExpiry = holdings.Options.Min(option => option.Years) * Tick.SecondsPerYear;
        DataFigure[] totals =
        [
            new("accounts", "accounts", desk.Accounts.Count, Count.Info),
            new("equity", "equity", desk.Equity, Usd.Info),
            new("spot", "spot price", holdings.Spot, UsdPerToken.Info),
            new("notional", "notional value", holdings.Notional, Usd.Info),
        ];
        DataFigure[] positions =
        [
            new("options", "positions in options", holdings.Options.Count, Count.Info),
            new("futures", "positions in futures", holdings.Futures.Count, Count.Info),
            new("firstExpiry", "time to the first expiry", Math.Round(firstExpiry), Second.Info),
        ];
        return new DataSummary("accounts with options", [.. totals, .. positions]);
    }

    public JsonObject CreateSchema()
    {
        var schema = DataFileKeys.CreateSchema([Quotes]);
        var properties = schema["anyOf"]![1]!["properties"]!.DeepClone().AsObject();
        properties[Quotes.Name] = DataFileKeys.CreateSchema(OptionQuoteFile.Keys);
        properties[Quotes.Name]!["description"] = Quotes.Description;
        return FileKeys.CreateFileSchema(properties, "file", Quotes.Name);
    }

    private static double[] Flatten(OptionAccount account)
    {
        var (_, coins, futures, options) = account.Holdings;
        return
        [
            account.Equity, account.HasPortfolioMargin ? 1 : 0, account.StatedMaintenanceMargin ?? -1, coins,
            futures.Count, options.Count, .. futures.SelectMany(Flatten), .. options.SelectMany(Flatten),
        ];
    }

    private static double[] Flatten(DeskFuture future) => [future.Size, future.Price, future.Years ?? 0];

    private static double[] Flatten(DeskOption option) =>
        [option.Size, option.CallPutSign, option.Strike, option.Years, option.Forward, option.Volatility];

    private static OptionDesk ToDesk(double[] values)
    {
        const double MaxTotal = DeskReader.MaxAmount * DeskReader.MaxRows;
        Require(Array.TrueForAll(values, value => Math.Abs(value) <= MaxTotal));
        Require(values is [> 0, _, ..]);
        var accounts = new List<OptionAccount>();
        for (var start = 1; start < values.Length;)
        {
            accounts.Add(ReadAccount(values, ref start));
        }

        Require(accounts.Exists(account => account.Holdings.Options.Count > 0));
        return new OptionDesk(accounts);
    }

    /// <summary>Reads the account that starts at an index, and advances that index to the next one.</summary>
    private static OptionAccount ReadAccount(double[] values, ref int start)
    {
        Require(start + HeaderLength <= values.Length);
        var header = values[start..(start + HeaderLength)];
        Require(header is [> 0, 0 or 1, -1 or >= 0, _, >= 0 and <= DeskReader.MaxRows, >= 0 and <= DeskReader.MaxRows]);
        Require(double.IsInteger(header[4]) && double.IsInteger(header[5]));
        var firstFuture = start + HeaderLength;
        var firstOption = firstFuture + FutureLength * (int)header[4];
        start = firstOption + OptionLength * (int)header[5];
        Require(start <= values.Length);
        var futures = values[firstFuture..firstOption].Chunk(FutureLength).Select(ToFuture);
        var options = values[firstOption..start].Chunk(OptionLength).Select(ToOption);
        return new OptionAccount(header[0], new DeskHoldings(values[0], header[3], [.. futures], [.. options]))
        {
            HasPortfolioMargin = header[1] == 1,
            StatedMaintenanceMargin = header[2] < 0 ? null : header[2],
        };
    }

    private static DeskFuture ToFuture(double[] row)
    {
        Require(row is [_, > 0, >= 0]);
        return new DeskFuture(row[0], row[1], row[2] > 0 ? row[2] : null);
    }

    private static DeskOption ToOption(double[] row)
    {
        Require(row is [_, 1 or -1, > 0, > 0, > 0, > 0]);
        return new DeskOption(row[0], row[1], row[2], row[3], row[4], row[5]);
    }

    private static void Require(bool isValid)
    {
        if (!isValid)
        {
            throw new ArgumentException("its values are incomplete or out of range");
        }
    }
}
