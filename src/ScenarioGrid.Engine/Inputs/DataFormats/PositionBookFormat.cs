using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Positions;
using static ScenarioGrid.Engine.Inputs.DataFormats.FileKeys;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of a lender's key <c>positions</c>. Its table holds the reduced book.</summary>
internal sealed class PositionBookFormat : IDataFormat
{
    private const string AllRows = "all";

    private static readonly string[] Keys =
    [
        "file", "assets", "modes", BookAddition.AssetsKey, BookAddition.ModesKey, "rows", "columns", "assetColumns",
        "ignoreColumns", "units", "acceptUnderwater",
    ];

    public Type DataType => typeof(PositionBook);

    /// <inheritdoc cref="PositionFileOptions.AcceptsEmpty"/>
    public bool AcceptsEmpty { get; init; }

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        var keys = new KeyReader(problems);
        const string Shape = "a map such as {file: positions.csv, assets: assets.csv}";
        if (keys.As<SpecMap>(node, "positions", Shape) is not { } map)
        {
            return null;
        }

        var errorsBefore = problems.Count;
        keys.CheckKnown(map, Keys);
        var positions = ResolveFile(map, "file", folders, keys);
        var assets = ResolveFile(map, "assets", folders, keys);
        var rows = ReadRows(map, problems);
        var modes = map.TryGet("modes", out _) ? ResolveFile(map, "modes", folders, keys) : null;
        var options = ReadOptions(map, keys) with { ModesPath = modes?.Path, ModesName = modes?.Name };
        options = options with { AcceptsEmpty = AcceptsEmpty };
        if (positions is null || assets is null || problems.Count > errorsBefore)
        {
            return null;
        }

        var book = PositionFiles.Read(positions.Path, assets.Path, options, problems, positions.Name, assets.Name);
        if (book is null || !CheckRows(map, rows, book.Accounts.Count(row => row.HasDebt), problems))
        {
            return null;
        }

        book = Extend(book, keys.OptionalMap(map, BookAddition.AssetsKey), isMode: false, keys);
        book = Extend(book, keys.OptionalMap(map, BookAddition.ModesKey), isMode: true, keys);
        if (problems.Count > errorsBefore)
        {
            return null;
        }

        try
        {
            var reduced = ReducedBook.Create(book, rows);
            var origin = FormattableString.Invariant(
                $"{book.Accounts.Count} accounts in {reduced.Book.Accounts.Count} rows");
            return new ImportedData(BookTable.Encode(reduced), [origin]);
        }
        catch (TableException e)
        {
            problems.Add(map, "TABLE", $"{e.Message}; use fewer rows");
            return null;
        }
    }

    public IInputData Decode(Table table) => BookTable.Decode(table).Book;

    public DataSummary Describe(Table table) => BookSummary.Create(BookTable.Decode(table));

    public JsonObject CreateSchema()
    {
        var rowCount = new JsonObject { ["type"] = "integer", ["minimum"] = 1 };
        var properties = new JsonObject
        {
            ["file"] = CreateValue("string", "a CSV or Parquet file with one row per account and asset"),
            ["assets"] = CreateValue("string", "a CSV or Parquet file with each asset's price and terms"),
            ["modes"] = CreateValue("string", "a CSV or Parquet file of e-modes, debt ceilings or a vault's markets"),
            [BookAddition.AssetsKey] = CreateValue("object", "the terms of further assets, which start closed"),
            [BookAddition.ModesKey] = CreateValue("object", "the terms of further modes, which start without members"),
            ["rows"] = new JsonObject
            {
                ["anyOf"] = new JsonArray(rowCount, new JsonObject { ["const"] = AllRows }),
                ["description"] = $"the number of rows into which borrowers are merged, or {AllRows}",
                ["default"] = ReducedBook.DefaultRows,
            },
            ["columns"] = CreateColumnSchema("positions", PositionFileOptions.PositionColumnNames),
            ["assetColumns"] = CreateColumnSchema("assets", PositionFileOptions.AssetColumnNames),
            ["ignoreColumns"] = CreateValue("array", "the headers of columns that are deliberately not read"),
            ["units"] = new JsonObject
            {
                ["enum"] = new JsonArray("tokens", "base"),
                ["description"] = "whether amounts are whole tokens, or base units such as wei",
            },
            ["acceptUnderwater"] = CreateValue("boolean", "whether much of the debt may be liquidatable at the start"),
        };
        return CreateFileSchema(properties, "file", "assets");
    }

    /// <summary>Adds the assets or the modes that the campaign defines itself.</summary>
    private static PositionBook Extend(PositionBook book, SpecMap? additions, bool isMode, KeyReader keys)
    {
        foreach (var entry in additions?.Entries ?? [])
        {
            if (keys.As<SpecMap>(entry.Value, entry.Key, "a map of its terms") is not { } map)
            {
                continue;
            }

            var terms =
                from term in map.Entries
                let value = keys.Text(map, term.Key)?.Text
                where value is not null
                select new StatedTerm(term.Key, value, $"{term.Key}: {value}");
            try
            {
                book = new BookAddition(entry.Key, isMode, [.. terms]).AddTo(book);
            }
            catch (FormatException e)
            {
                keys.Problems.Add(map, "RANGE", e.Message);
            }
        }

        return book;
    }

    private static int ReadRows(SpecMap map, DiagnosticBag problems)
    {
        if (!map.TryGet("rows", out var node))
        {
            return ReducedBook.DefaultRows;
        }

        if (node is SpecScalar { Text: AllRows })
        {
            return int.MaxValue;
        }

        if (node is SpecScalar scalar
            && NumberText.ParseInteger("rows", scalar.Text, 1, int.MaxValue).TryGet(scalar, new(), out var rows))
        {
            return (int)rows;
        }

        problems.Add(node, "INT_RANGE", $"rows takes a positive integer such as 256, or {AllRows}");
        return 0;
    }

    private static bool CheckRows(SpecMap map, int rows, int borrowers, DiagnosticBag problems)
    {
        if (Math.Min(rows, borrowers) <= ReducedBook.MaxRows && rows >= Math.Min(ReducedBook.MinRows, borrowers))
        {
            return true;
        }

        var range = FormattableString.Invariant($"{ReducedBook.MinRows} to {ReducedBook.MaxRows:N0}");
        problems.Add(map.TryGet("rows", out var node) ? node : map, "INT_RANGE", FormattableString.Invariant(
            $"the book has {borrowers:N0} accounts with debt, for which rows must be from {range}"));
        return false;
    }

    private static PositionFileOptions ReadOptions(SpecMap map, KeyReader keys)
    {
        return new PositionFileOptions
        {
            Columns = ReadHeaders(map, "columns", PositionFileOptions.PositionColumnNames, keys),
            AssetColumns = ReadHeaders(map, "assetColumns", PositionFileOptions.AssetColumnNames, keys),
            IgnoreColumns = ReadIgnoredColumns(map, keys),
            Units = ReadUnits(map, keys),
            AcceptUnderwater = keys.Switch(map, "acceptUnderwater"),
        };
    }

    private static AmountUnits ReadUnits(SpecMap map, KeyReader keys)
    {
        if (!map.TryGet("units", out _) || keys.Text(map, "units") is not { } value)
        {
            return AmountUnits.Unstated;
        }

        if (value.Text is not ("tokens" or "base"))
        {
            keys.Problems.Add(value, "CHOICE", $"units is {Diagnostic.Quote(value.Text)}; write tokens or base");
        }

        return value.Text == "base" ? AmountUnits.Base : AmountUnits.Tokens;
    }
}
