using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Reads a list of borrowers: one address per line, or a CSV file with addresses in its first column.
/// </summary>
public static class BorrowerFile
{
    private const long MaxBytes = 512L << 20;
    private const int MaxListedLines = 10;

    /// <summary>Reads the addresses. A header, empty lines and lines that start with '#' are skipped.</summary>
    /// <exception cref="ImportException">The file is missing, empty or too large, or a line has no address.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static IReadOnlyCollection<Address> Read(string path)
    {
        if (!File.Exists(path) || new FileInfo(path).Length is 0 or > MaxBytes)
        {
            throw Invalid($"--borrowers: {path} must be a file of 1 to {MaxBytes} bytes");
        }

        try
        {
            return ReadAddresses(path);
        }
        catch (PriceFileException e)
        {
            throw Invalid(e.Message);
        }
    }

    private static HashSet<Address> ReadAddresses(string path)
    {
        var accounts = new HashSet<Address>();
        var invalidLines = new List<int>();
        foreach (var (position, (line, text)) in ListFile.Read(path).Index())
        {
            if (Address.TryParse(text, out var account))
            {
                accounts.Add(account);
            }
            else if ((position > 0 || text.Any(char.IsAsciiDigit)) && invalidLines.Count < MaxListedLines)
            {
                invalidLines.Add(line);
            }
        }

        if (invalidLines.Count > 0)
        {
            throw Invalid(string.Join("; ", invalidLines.Select(line => $"{path}:{line}"))
                + $": the line must start with an address, which is {Address.Format}");
        }

        return accounts.Count is > 0 and <= LogScan.MaxAccounts
            ? accounts
            : throw Invalid($"{path} has {accounts.Count} addresses; it must have 1 to {LogScan.MaxAccounts}");
    }

    private static ImportException Invalid(string message) => new(ImportFailure.InvalidInput, message);
}
