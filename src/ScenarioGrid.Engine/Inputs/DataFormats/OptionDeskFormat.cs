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
/// The table holds the number of accounts, the equity, the spot price, the coins and the number of futures. The futures
/// and then the options follow. The time to expiry of a perpetual is stored as 0.
/// </remarks>
internal sealed class OptionDeskFormat : IDataFormat
{
    private const int HeaderLength = 5;
    private const int FutureLength = 3;
    private const int OptionLength = 6;

    private static readonly DataKey Quotes = new("quotes", "the option quotes by which the positions are valued");
    private static readonly NumberTable Encoding =
        new("option-desk 1", HeaderLength + OptionLength * DeskReader.MaxRows);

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

        var holdings = book.Combine(market: 0);
        double[] header = [book.Accounts.Count, book.Equity, holdings.Spot, holdings.Coins, holdings.Futures.Count];
        double[] values = [.. header, .. holdings.Futures.SelectMany(Flatten), .. holdings.Options.SelectMany(Flatten)];
        return new ImportedData(Encoding.Encode(values), [$"{holdings.Options.Count} positions in options"]);
    }

    public IInputData Decode(Table table) => Encoding.Decode(table, ToDesk);

    public DataSummary Describe(Table table)
    {
        var accounts = Encoding.Decode(table, values => values[0]);
        var (equity, holdings) = Encoding.Decode(table, ToDesk);
        var firstExpiry = holdings.Options.Min(option => option.Years) * Tick.SecondsPerYear;
        DataFigure[] totals =
        [
            new("equity", "equity", equity, Usd.Info),
            new("spot", "spot price", holdings.Spot, UsdPerToken.Info),
            new("notional", "notional value", holdings.Notional, Usd.Info),
        ];
        DataFigure[] positions =
        [
            new("options", "positions in options", holdings.Options.Count, Count.Info),
            new("futures", "positions in futures", holdings.Futures.Count, Count.Info),
            new("firstExpiry", "time to the first expiry", Math.Round(firstExpiry), Second.Info),
        ];
        const string Pooled = "the accounts are simulated as one, so the equity of each covers the losses of the "
            + "others; to keep them apart, give each its own file and instance";
        return new DataSummary("positions of an options desk", [.. totals, .. positions])
        {
            Warnings = accounts > 1 ? [Pooled] : [],
        };
    }

    public JsonObject CreateSchema()
    {
        var schema = DataFileKeys.CreateSchema([Quotes]);
        var properties = schema["anyOf"]![1]!["properties"]!.DeepClone().AsObject();
        properties[Quotes.Name] = DataFileKeys.CreateSchema(OptionQuoteFile.Keys);
        properties[Quotes.Name]!["description"] = Quotes.Description;
        return FileKeys.CreateFileSchema(properties, "file", Quotes.Name);
    }

    private static double[] Flatten(DeskFuture future) => [future.Size, future.Price, future.Years ?? 0];

    private static double[] Flatten(DeskOption option) =>
        [option.Size, option.CallPutSign, option.Strike, option.Years, option.Forward, option.Volatility];

    private static OptionDesk ToDesk(double[] values)
    {
        const double MaxTotal = DeskReader.MaxAmount * DeskReader.MaxRows;
        Require(Array.TrueForAll(values, value => Math.Abs(value) <= MaxTotal));
        Require(values is [>= 1, > 0, > 0, _, >= 0 and <= DeskReader.MaxRows, ..] && double.IsInteger(values[4]));
        var firstOption = HeaderLength + FutureLength * (int)values[4];
        Require(firstOption < values.Length);
        var futures = values[HeaderLength..firstOption].Chunk(FutureLength).Select(ToFuture);
        var options = values[firstOption..].Chunk(OptionLength).Select(ToOption);
        return new OptionDesk(values[1], new DeskHoldings(values[2], values[3], [.. futures], [.. options]));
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
