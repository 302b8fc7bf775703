using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Engine.Inputs.DataFormats.FileKeys;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of a perpetual exchange's key <c>positions</c>. Its table holds every account.</summary>
internal sealed class MarginBookFormat : IDataFormat
{
    private static readonly string[] Keys =
    [
        "file", "assets", "market", "markPrice", "rows", "columns", "assetColumns", "ignoreColumns", "acceptUnderwater",
    ];

    /// <summary>A campaign decodes its tables several times, and assigning the rows is the slow part.</summary>
    private static readonly ConditionalWeakTable<Table, Decoded> Known = [];

    public Type DataType => typeof(MarginBook);

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        var keys = new KeyReader(problems);
        const string Shape = "a map such as {file: positions.csv, assets: markets.csv}";
        if (keys.As<SpecMap>(node, "positions", Shape) is not { } map)
        {
            return null;
        }

        var errorsBefore = problems.Count;
        keys.CheckKnown(map, Keys);
        var file = ResolveFile(map, "file", folders, keys);
        var markets = map.TryGet("assets", out _) ? ResolveFile(map, "assets", folders, keys) : null;
        var stated = (int)keys.Integer(map, "rows", MarginReduction.MinRows, MarginReduction.MaxRows, 0);
        var options = ReadOptions(map, keys) with { Markets = markets is null ? null : (markets.Path, markets.Name) };
        if (options is { MarkPrice: not null, Markets: not null, Market: null })
        {
            problems.Add(map, "MISSING_KEY", "markPrice is the price of one market; select it with the key market");
        }

        if (file is null || problems.Count > errorsBefore
            || PerpetualFile.Read(file.Path, file.Name, options, problems) is not { } loaded)
        {
            return null;
        }

        try
        {
            var accounts = loaded.Book.Accounts.Count;
            var rows = stated > 0 ? stated : MarginReduction.ChooseRows(loaded.Book);
            var origin = FormattableString.Invariant($"{accounts} accounts in {Math.Min(accounts, rows)} rows");
            var table = MarginTable.Encode(loaded with { Book = loaded.Book with { MaxRows = rows } });
            return new ImportedData(table, [origin]);
        }
        catch (TableException e)
        {
            problems.Add(map, "TABLE", $"{e.Message}; leave out the smallest accounts");
            return null;
        }
    }

    public IInputData Decode(Table table) => Read(table).Loaded.Book;

    public DataSummary Describe(Table table)
    {
        var ((book, otherPositions, reconciliation), error) = Read(table);
        var positions = book.Accounts.SelectMany(account => account.Positions).ToList();
        var interest = OpenInterest.Sum(book.GetOpenInterests());
        DataFigure[] counts =
        [
            new("accounts", "accounts", book.Accounts.Count, Count.Info),
            new("positions", "positions", positions.Count, Count.Info),
            new("otherPositions", "positions in other markets, not simulated", otherPositions, Count.Info),
        ];
        DataFigure markets = book.Markets is [var only]
            ? new("markPrice", "mark price", only.MarkPrice, UsdPerToken.Info)
            : new("markets", "markets", book.Markets.Count, Count.Info);
        DataFigure[] sides =
        [
            new("longValue", "long positions", interest.Longs, Usd.Info),
            new("shortValue", "short positions", interest.Shorts, Usd.Info),
            new("largestValue", "largest position", positions.Max(book.GetValue), Usd.Info),
        ];
        DataFigure[] margin =
        [
            new("equity", "traders' equity", book.Accounts.Sum(account => account.Equity), Usd.Info),
            new("comparedPrices", "liquidation prices compared", reconciliation.Compared, Count.Info),
            new("agreeingPrices", "liquidation prices that agree", reconciliation.Agreeing, Count.Info),
        ];
        DataFigure[] reduction =
        [
            new("rows", "simulated rows", book.ListRows().Count(), Count.Info),
            new("liquidatableError", "reduction error, liquidatable value", error.LiquidatableDebt, Fraction.Info),
            new("deficitError", "reduction error, negative equity", error.DebtAboveCollateral, Fraction.Info),
        ];
        var tokenValue = book.Accounts.Sum(account => account.TokenCollateral);
        DataFigure[] tokens = tokenValue > 0 ? [new("tokenCollateral", "margin in tokens", tokenValue, Usd.Info)] : [];
        DataFigure[] figures = [.. counts, markets, .. sides, .. margin, .. tokens, .. reduction];
        return new DataSummary("book of perpetual positions", figures)
        {
            Warnings = [.. GetWarnings(positions, error)],
        };
    }

    public JsonObject CreateSchema()
    {
        var rows = CreateValue("integer", "the rows into which accounts are merged; by default, as many as needed");
        rows["minimum"] = MarginReduction.MinRows;
        rows["maximum"] = MarginReduction.MaxRows;
        var properties = new JsonObject
        {
            ["file"] = CreateValue("string", "a CSV or Parquet file with one row per position"),
            ["assets"] = CreateValue("string", "a CSV or Parquet file with each market's margin tiers and cap"),
            ["market"] = CreateValue("string", "the only market to simulate, if its positions share no margin"),
            ["markPrice"] = CreateValue("string", "the mark price, such as 2000 USD, if the file has no such column"),
            ["rows"] = rows,
        };
        properties["columns"] = CreateColumnSchema("positions", PerpetualReader.ColumnNames);
        properties["assetColumns"] = CreateColumnSchema("markets", MarketFile.ColumnNames);
        properties["ignoreColumns"] = CreateValue("array", "the headers of columns that are deliberately not read");
        properties["acceptUnderwater"] = CreateValue("boolean", "whether much of the book may have negative equity");
        return CreateFileSchema(properties, "file");
    }

    private static Decoded Read(Table table) => Known.GetValue(table, key =>
    {
        var loaded = MarginTable.Decode(key);
        var (book, error) = MarginReduction.Apply(loaded.Book);
        return new Decoded(loaded with { Book = book }, error);
    });

    private static PerpetualFileOptions ReadOptions(SpecMap map, KeyReader keys) => new()
    {
        Market = keys.OptionalText(map, "market"),
        MarkPrice = ReadMarkPrice(map, keys),
        AcceptUnderwater = keys.Switch(map, "acceptUnderwater"),
        Columns = new ColumnNames
        {
            Headers = ReadHeaders(map, "columns", PerpetualReader.ColumnNames, keys),
            Ignored = ReadIgnoredColumns(map, keys),
            Advice = "Name a column with columns: {size: HEADER}, or skip it with ignoreColumns: [HEADER]",
        },
        MarketColumns = new ColumnNames
        {
            Headers = ReadHeaders(map, "assetColumns", MarketFile.ColumnNames, keys),
            Ignored = ReadIgnoredColumns(map, keys),
            Advice = "Name a column with assetColumns: {market: HEADER}, or skip it with ignoreColumns: [HEADER]",
        },
    };

    private static double? ReadMarkPrice(SpecMap map, KeyReader keys)
    {
        if (!map.TryGet("markPrice", out _) || keys.Text(map, "markPrice") is not { } text)
        {
            return null;
        }

        var price = new ValueReader(keys.Problems).ReadQuantity(text, "markPrice", UsdPerToken.Info, out _);
        if (price < PositionCells.MinAmount)
        {
            keys.Problems.Add(text, "RANGE", "markPrice must be above 0");
        }

        return price;
    }

    private static IEnumerable<string> GetWarnings(List<MarginPosition> positions, ReductionError error)
    {
        static string Format(double share) => QuantityFormat.Text(QuantityFormat.Rounded(share, 3), Fraction.Info);
        if (!error.IsAcceptable)
        {
            yield return $"merging the accounts causes errors of {Format(error.LiquidatableDebt)} in liquidatable "
                + $"value and {Format(error.DebtAboveCollateral)} in negative equity; raise 'rows'";
        }

        if (positions.Count > 1 && positions.TrueForAll(position => position.IsLong))
        {
            yield return "all positions are long; if that is wrong, give shorts a negative size or add a column 'side'";
        }
    }

    private sealed record Decoded(LoadedMarginBook Loaded, ReductionError Error);
}
