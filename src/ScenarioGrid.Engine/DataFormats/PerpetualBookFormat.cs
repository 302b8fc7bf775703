using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Engine.Perpetuals;
using ScenarioGrid.Engine.Reduction;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Engine.DataFormats.FileKeys;

namespace ScenarioGrid.Engine.DataFormats;

/// <summary>The format of a perpetual exchange's key <c>positions</c>. Its table holds the reduced book.</summary>
internal sealed class PerpetualBookFormat : IDataFormat
{
    private static readonly string[] Keys =
        ["file", "market", "markPrice", "rows", "columns", "ignoreColumns", "acceptUnderwater"];

    public Type DataType => typeof(PerpetualBook);

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        var keys = new KeyReader(problems);
        if (keys.As<SpecMap>(node, "positions", "a map such as {file: positions.csv, market: ETH}") is not { } map)
        {
            return null;
        }

        var errorsBefore = problems.Count;
        keys.CheckKnown(map, Keys);
        var file = ResolveFile(map, "file", folders, keys);
        var rows = (int)keys.Integer(
            map, "rows", PerpetualReduction.MinRows, PerpetualReduction.MaxRows, PerpetualReduction.DefaultRows);
        var options = ReadOptions(map, keys);
        if (file is null || problems.Count > errorsBefore
            || PerpetualFile.Read(file.Path, file.Name, options, problems) is not { } loaded)
        {
            return null;
        }

        var reduced = PerpetualReduction.Reduce(loaded, rows);
        var origin = FormattableString.Invariant(
            $"{loaded.Book.Positions.Count} positions in {reduced.Book.Positions.Count} rows");
        return new ImportedData(PerpetualTable.Encode(reduced), [origin]);
    }

    public IInputData Decode(Table table) => PerpetualTable.Decode(table).Book;

    public DataSummary Describe(Table table)
    {
        var loaded = PerpetualTable.Decode(table);
        var book = loaded.Book;
        var largest = book.Positions.Where(row => row.Count == 1).Select(row => row.GetValue(book.MarkPrice));
        DataFigure[] counts =
        [
            new("positions", "positions", book.Positions.Sum(row => (double)row.Count), Count.Info),
            new("otherPositions", "positions in other markets, not simulated", loaded.OtherPositions, Count.Info),
            new("markPrice", "mark price", book.MarkPrice, UsdPerToken.Info),
        ];
        DataFigure[] sides =
        [
            new("longValue", "long positions", book.GetOpenInterest(isLong: true), Usd.Info),
            new("shortValue", "short positions", book.GetOpenInterest(isLong: false), Usd.Info),
            new("largestValue", "largest position", largest.DefaultIfEmpty().Max(), Usd.Info),
        ];
        DataFigure[] margin =
        [
            new("equity", "traders' equity", book.Positions.Sum(row => row.GetEquity(book.MarkPrice)), Usd.Info),
            new("sharedMarginShare", "value with shared margin", loaded.SharedMarginShare, Fraction.Info),
        ];
        DataFigure[] reduction =
        [
            new("rows", "simulated rows", book.Positions.Count, Count.Info),
            new("liquidatableError", "reduction error, liquidatable value", loaded.LiquidatableError, Fraction.Info),
            new("deficitError", "reduction error, negative equity", loaded.DeficitError, Fraction.Info),
        ];
        return new DataSummary("book of perpetual positions", [.. counts, .. sides, .. margin, .. reduction])
        {
            Warnings = [.. GetWarnings(loaded)],
        };
    }

    public JsonObject CreateSchema()
    {
        var rows = CreateValue("integer", "the number of rows into which positions are merged");
        rows["minimum"] = PerpetualReduction.MinRows;
        rows["maximum"] = PerpetualReduction.MaxRows;
        rows["default"] = PerpetualReduction.DefaultRows;
        var properties = new JsonObject
        {
            ["file"] = CreateValue("string", "a CSV or Parquet file with one row per position"),
            ["market"] = CreateValue("string", "the market to simulate, if the file has several"),
            ["markPrice"] = CreateValue("string", "the mark price, such as 2000 USD, if the file has no such column"),
            ["rows"] = rows,
        };
        properties["columns"] = CreateColumnSchema("positions", PerpetualReader.ColumnNames);
        properties["ignoreColumns"] = CreateValue("array", "the headers of columns that are deliberately not read");
        properties["acceptUnderwater"] = CreateValue("boolean", "whether much of the book may have negative equity");
        return CreateFileSchema(properties, "file");
    }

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
    };

    private static double? ReadMarkPrice(SpecMap map, KeyReader keys)
    {
        if (!map.TryGet("markPrice", out _) || keys.Text(map, "markPrice") is not { } text)
        {
            return null;
        }

        var price = new ValueReader(keys.Problems).ReadQuantity(text, "markPrice", UsdPerToken.Info, out _);
        if (price < PerpetualReader.MinAmount)
        {
            keys.Problems.Add(text, "RANGE", "markPrice must be above 0");
        }

        return price;
    }

    private static IEnumerable<string> GetWarnings(LoadedPerpetualBook loaded)
    {
        static string Format(double share) => QuantityFormat.Text(QuantityFormat.Rounded(share, 3), Fraction.Info);
        if (!new ReductionError(loaded.LiquidatableError, loaded.DeficitError).IsAcceptable)
        {
            yield return $"merging the positions causes errors of {Format(loaded.LiquidatableError)} in liquidatable "
                + $"value and {Format(loaded.DeficitError)} in negative equity; raise 'rows'";
        }

        if (loaded.SharedMarginShare > 0)
        {
            yield return $"{Format(loaded.SharedMarginShare)} of the value shares its margin with other positions. "
                + "Each position is simulated alone with its proportional part of the account's equity, so gains and "
                + "losses in other markets do not reach it";
        }

        if (loaded.Book.Positions is { Count: > 1 } rows && rows.All(row => row.Size > 0))
        {
            yield return "all positions are long; if that is wrong, give shorts a negative size or add a column 'side'";
        }
    }
}
