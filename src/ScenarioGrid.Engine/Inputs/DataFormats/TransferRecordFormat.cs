using System.Buffers.Binary;
using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The format of a bridge's key <c>transfers</c>.</summary>
/// <remarks>The table is a line that names the type, then each time and amount as little-endian doubles.</remarks>
internal sealed class TransferRecordFormat : IDataFormat
{
    private const int RowBytes = 2 * sizeof(double);
    private const double MaxSeconds = 100 * Second.PerYear;

    /// <summary>The days without a transfer that suggest a wrong date or missing rows (assumed).</summary>
    private const int MaxGapDays = 30;

    public Type DataType => typeof(TransferRecord);

    private static ReadOnlySpan<byte> Header => "transfers 1\n"u8;

    public ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems)
    {
        if (TransferReader.Read(new DataFileKeys(node, [], problems), folders) is not { } record)
        {
            return null;
        }

        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        writer.Write(Header);
        foreach (var transfer in record.Transfers)
        {
            writer.Write(transfer.Time);
            writer.Write(transfer.Amount);
        }

        var origin = $"{record.Transfers.Count} transfers in {record.Days} days";
        return new ImportedData(new Table(stream.ToArray()), [origin]);
    }

    public IInputData Decode(Table table) => ReadRecord(table);

    public DataSummary Describe(Table table)
    {
        var record = ReadRecord(table);
        var transfers = record.Transfers;
        DataFigure[] figures =
        [
            new("days", "days", record.Days, Count.Info),
            new("transfers", "transfers", transfers.Count, Count.Info),
            new("meanDay", "mean day", record.Total / record.Days, Usd.Info),
            new("busiestDay", "busiest day", record.FindBusiestDay(), Usd.Info),
        ];
        var gaps = transfers.Zip(transfers.Skip(1), (earlier, later) => later.Time - earlier.Time);
        var gapDays = (int)(gaps.DefaultIfEmpty().Max() / TransferRecord.DaySeconds);
        return new DataSummary("one history of transfers (the intervals omit its uncertainty)", figures)
        {
            IsOneHistory = true,
            Warnings = gapDays > MaxGapDays
                ? [$"{gapDays} days in a row have no transfer, and are replayed as calm days; check the dates"]
                : [],
        };
    }

    public JsonObject CreateSchema() => DataFileKeys.CreateSchema([]);

    private static TransferRecord ReadRecord(Table table)
    {
        TableException Reject() => new($"table {table.Hash} does not hold a record of transfers");

        var bytes = table.Bytes.Span;
        var count = Math.DivRem(bytes.Length - Header.Length, RowBytes, out var surplus);
        if (!bytes.StartsWith(Header) || surplus != 0 || count > DataFileKeys.MaxRows)
        {
            throw Reject();
        }

        var transfers = new Transfer[count];
        for (var row = 0; row < count; row++)
        {
            var cells = bytes[(Header.Length + row * RowBytes)..];
            var time = BinaryPrimitives.ReadDoubleLittleEndian(cells);
            var amount = BinaryPrimitives.ReadDoubleLittleEndian(cells[sizeof(double)..]);
            var isValid = time is >= 0 and <= MaxSeconds && amount is >= 0 and <= TransferReader.MaxAmount;
            transfers[row] = isValid ? new Transfer(time, amount) : throw Reject();
        }

        var hasValue = transfers.Sum(transfer => transfer.Amount) >= TransferReader.MinTotal;
        return hasValue ? TransferRecord.Create(transfers) : throw Reject();
    }
}
