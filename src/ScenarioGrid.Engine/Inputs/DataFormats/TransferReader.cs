using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The reader of a bridge's file of transfers, which has one row per withdrawal.</summary>
public static class TransferReader
{
    /// <summary>The largest amount of a row, in USD.</summary>
    internal const double MaxAmount = 1e12;

    /// <summary>The smallest sum of a record, in USD.</summary>
    internal const double MinTotal = 1;

    /// <summary>2009-01-01. An earlier time is a placeholder, which would add decades without transfers.</summary>
    private const double MinTime = 1_230_768_000;

    private static readonly FileColumn Time = new("time", "timestamp", "blockTime");
    private static readonly FileColumn Amount = new("amount_usd", "valueUsd") { BareHeader = "amount" };

    /// <summary>Reads a file that a command names. Returns null after reporting an error.</summary>
    public static TransferRecord? Read(string path, DiagnosticBag problems)
    {
        using var file = ColumnFile.Open(path, path, [Time, Amount], problems, maxRows: DataFileKeys.MaxRows);
        return file is null ? null : ReadRows(file);
    }

    /// <summary>Reads the file that a campaign's keys name. Returns null after reporting an error.</summary>
    internal static TransferRecord? Read(DataFileKeys keys, InputFolders folders)
    {
        using var file = keys.Open(folders, [Time, Amount]);
        return file is null ? null : ReadRows(file);
    }

    private static TransferRecord? ReadRows(ColumnFile file)
    {
        var transfers = new List<Transfer>();
        while (file.Read())
        {
            var time = file.Time(Time);
            if (time < MinTime)
            {
                file.Invalid(Time, "OUT_OF_RANGE", "a time before 2009 is a placeholder; correct or delete the row");
            }

            var amount = file.NonNegative(Amount);
            if (amount > MaxAmount)
            {
                file.Invalid(Amount, "OUT_OF_RANGE", "write the value in USD, not in the token's base units");
            }

            transfers.Add(new Transfer(time ?? 0, amount ?? 0));
        }

        if (!file.HasErrors && transfers.Sum(transfer => transfer.Amount) < MinTotal)
        {
            file.Error(Amount, "EMPTY_FILE", "the amounts add up to less than 1 USD; write each value in USD");
        }

        return file.HasErrors ? null : TransferRecord.Create(transfers);
    }
}
