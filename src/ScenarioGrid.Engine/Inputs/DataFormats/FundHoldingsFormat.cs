using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of a fund's key <c>holdings</c>. The table is a line that names the type, then JSON.</summary>
internal sealed class FundHoldingsFormat : IDataFormat
{
    private const int MaxBytes = 16 * 1024;

    private static readonly JsonSerializerOptions Options = new()
    {
        IgnoreReadOnlyProperties = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    public Type DataType => typeof(FundHoldings);

    private static ReadOnlySpan<byte> Header => "fund-holdings 1\n"u8;

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        if (HoldingsReader.Read(new DataFileKeys(node, [], problems), folders) is not { } holdings)
        {
            return null;
        }

        byte[] bytes = [.. Header, .. JsonSerializer.SerializeToUtf8Bytes(holdings, Options)];
        return new ImportedData(new Table(bytes), [$"holdings of {holdings.Assets.Count} tokens"]);
    }

    public IInputData Decode(Table table) => ReadHoldings(table);

    public DataSummary Describe(Table table)
    {
        var holdings = ReadHoldings(table);
        DataFigure[] figures =
        [
            new("tokens", "tokens", holdings.Assets.Count, Count.Info),
            new("cash", "cash", holdings.Cash, Usd.Info),
        ];
        return new DataSummary("holdings of a fund", figures);
    }

    public JsonObject CreateSchema() => DataFileKeys.CreateSchema([]);

    private static FundHoldings ReadHoldings(Table table)
    {
        var bytes = table.Bytes.Span;
        try
        {
            var hasFormat = bytes.Length <= MaxBytes && bytes.StartsWith(Header);
            var holdings = hasFormat ? JsonSerializer.Deserialize<FundHoldings>(bytes[Header.Length..], Options) : null;
            return holdings is not null && IsValid(holdings)
                ? holdings
                : throw new TableException($"table {table.Hash} does not hold the holdings of a fund");
        }
        catch (JsonException e)
        {
            throw new TableException($"table {table.Hash} is invalid: {e.Message}");
        }
    }

    private static bool IsValid(FundHoldings holdings)
    {
        static bool IsValidRow(FundAsset? row) => row is
        {
            Amount: >= 0 and <= HoldingsReader.MaxAmount,
            Value: >= 0 and <= HoldingsReader.MaxAmount,
            Target: >= 0 and <= 1,
        };

        var cash = new FundAsset(FundHoldings.CashName, Amount: 0, holdings.Cash, holdings.CashTarget);
        List<FundAsset> rows = [.. holdings.Assets, cash];
        if (holdings.Assets.Count is 0 or > FundHoldings.MaxAssets || !rows.TrueForAll(IsValidRow))
        {
            return false;
        }

        var validNames = rows.Select(row => row.Name).Where(HoldingsReader.IsValidName);
        return validNames.Distinct(StringComparer.OrdinalIgnoreCase).Count() == rows.Count
            && rows.Exists(row => row.Amount + row.Value > 0);
    }
}
