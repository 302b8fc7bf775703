using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The option quotes of one day, in which the contracts of a desk are looked up.</summary>
/// <param name="rows">The rows of the file, of which there is at least one.</param>
internal sealed class OptionChain(IReadOnlyList<OptionQuoteRow> rows)
{
    private const double MonthInYears = 30.0 / 365;

    /// <summary>The time of day at which Deribit's contracts expire, in seconds.</summary>
    private const double UsualExpiryTime = 8 * 3600;

    private readonly ILookup<(string Asset, double? Day), OptionQuoteRow> _expiries = rows.ToLookup(
        row => (row.Asset.ToUpperInvariant(), (double?)(Math.Floor(row.Expiry / RowSelection.Day) * RowSelection.Day)));

    private readonly Dictionary<string, OptionQuoteRow?> _firstExpiries = rows
        .GroupBy(row => row.Asset.ToUpperInvariant())
        .ToDictionary(asset => asset.Key, asset => asset.MinBy(row => row.Expiry));

    /// <summary>The file's name in messages.</summary>
    public string File => rows[0].File;

    /// <summary>The time of the latest quote in seconds since 1970, at which all contracts are valued.</summary>
    public double Time { get; } = rows.Max(row => row.Time);

    /// <summary>Whether the rows name their underlying. Otherwise they apply to any one underlying.</summary>
    public bool NamesAssets { get; } = rows.Any(row => row.Asset.Length > 0);

    /// <summary>Returns the rows with the underlying and the expiry of a contract.</summary>
    public IEnumerable<OptionQuoteRow> FindExpiry(ContractName contract) =>
        _expiries[(GetKey(contract.Underlying), contract.ExpiryDay)];

    /// <summary>Returns the rows that give an implied volatility for an option.</summary>
    public List<OptionQuoteRow> FindQuotes(ContractName option)
    {
        var initial = option.IsCall ? 'C' : 'P';
        bool HasType(OptionQuoteRow row) => row.Type.Length == 0 || char.ToUpperInvariant(row.Type[0]) == initial;
        return [.. FindExpiry(option).Where(row => row.Strike == option.Strike && row.Quote.HasValue && HasType(row))];
    }

    /// <summary>Returns the years until a contract expires, or null if it has no expiry.</summary>
    public double? GetYears(ContractName contract)
    {
        var expiry = FindExpiry(contract).FirstOrDefault()?.Expiry ?? contract.ExpiryDay + UsualExpiryTime;
        return (expiry - Time) / Tick.SecondsPerYear;
    }

    /// <summary>Returns a row of an underlying's first expiry, or null if it has no quotes.</summary>
    public OptionQuoteRow? FindFirstExpiry(string underlying) => _firstExpiries.GetValueOrDefault(GetKey(underlying));

    /// <summary>Returns the volatility nearest to 30 days and then to the money, or null without quotes.</summary>
    public double? FindMonthVolatility(string underlying)
    {
        var quoted = FindRows(underlying).Where(row => row.Quote.HasValue);
        var month = Time + MonthInYears * Tick.SecondsPerYear;
        var nearest = quoted.MinBy(row => (Math.Abs(row.Expiry - month), Math.Abs(row.Strike - row.Forward)));
        return nearest?.Quote?.Volatility;
    }

    private IEnumerable<OptionQuoteRow> FindRows(string underlying) =>
        _expiries.Where(expiry => expiry.Key.Asset == GetKey(underlying)).SelectMany(expiry => expiry);

    private string GetKey(string underlying) => NamesAssets ? underlying : "";
}
