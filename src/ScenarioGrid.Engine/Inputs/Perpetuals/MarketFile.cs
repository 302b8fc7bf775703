using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The reader of an exchange's file of markets, which has one row per market and margin tier.</summary>
public sealed class MarketFile
{
    /// <summary>The price factor of the markets for which the file names none.</summary>
    private const string DefaultFactor = "OTHER";

    private const int MaxMarkets = 5000;

    private static readonly FileColumn Market = new("market", "coin", "symbol");

    private static readonly FileColumn TierStart =
        new("tierStart", "lowerBound", "notionalFloor", "minNotional") { IsOptional = true, IsInDollars = true };

    private static readonly FileColumn InitialMargin = new("initialMargin") { IsOptional = true };
    private static readonly FileColumn MaxLeverage = new("maxLeverage") { IsOptional = true };
    private static readonly FileColumn MaintenanceMargin =
        new("maintenanceMargin", "maintMarginRatio", "maintenanceMarginRate");
    private static readonly FileColumn Follows = new("follows") { IsOptional = true };
    private static readonly FileColumn Cap = new("openInterestCap") { IsOptional = true, IsInDollars = true };
    private static readonly FileColumn[] Columns =
        [Market, TierStart, InitialMargin, MaxLeverage, MaintenanceMargin, Follows, Cap];

    /// <summary>The headers in the tiers of ccxt that add nothing. The first is a row index.</summary>
    private static readonly string[] Redundant = ["", "tier", "currency", "maxNotional", "info"];

    private readonly ColumnFile _file;
    private readonly OrderedDictionary<string, MarginMarket> _markets = [];
    private readonly HashSet<string> _invalid = [];
    private readonly Dictionary<string, string> _spellings = new(StringComparer.OrdinalIgnoreCase);

    private MarketFile(ColumnFile file) => _file = file;

    /// <summary>The standard names of the columns.</summary>
    public static IReadOnlyList<string> ColumnNames { get; } = [.. Columns.Select(column => column.Name)];

    /// <summary>Returns true if a file of assets describes an exchange's markets, and not a lender's assets.</summary>
    /// <param name="path">The path of the CSV or Parquet file. One that cannot be read is not a match.</param>
    /// <param name="headers">The user's headers by standard name.</param>
    public static bool IsMatch(string path, IReadOnlyDictionary<string, string> headers)
    {
        ArgumentNullException.ThrowIfNull(headers);
        FileColumn[] margins = [.. new[] { TierStart, InitialMargin, MaintenanceMargin }.Select(AsOptional)];
        using var file = ColumnFile.Open(path, path, margins, new DiagnosticBag());
        return Array.Exists(margins, column => headers.ContainsKey(column.Name) || file?.Has(column) == true);

        static FileColumn AsOptional(FileColumn column) =>
            new(column.Name, [.. column.Headers.Skip(1)]) { IsOptional = true };
    }

    /// <summary>Returns the markets with a mark price of 1, or null after reporting at least one error.</summary>
    internal static List<MarginMarket>? Read(string path, string name, ColumnNames names, DiagnosticBag problems)
    {
        names = names with { Ignored = [.. names.Ignored, .. Redundant] };
        using var file = ColumnFile.Open(path, name, Columns, problems, names);
        if (file is not null && !file.Has(InitialMargin) && !file.Has(MaxLeverage))
        {
            file.ReportMissing($"the header lacks 'initialMargin' or 'maxLeverage'. {names.Advice}");
        }

        if (file is null || file.HasErrors)
        {
            return null;
        }

        var reader = new MarketFile(file);
        while (file.Read())
        {
            reader.ReadRow();
        }

        return file.HasErrors ? null : [.. reader._markets.Values];
    }

    private void ReadRow()
    {
        var name = _file.RequiredText(Market);
        var tier = ReadTier();
        if (name is null || _invalid.Contains(name))
        {
            return;
        }

        // The later tiers of a market with an error would only repeat that error.
        if (tier is null || AddTier(name, tier.Value) is not { } market)
        {
            _invalid.Add(name);
            return;
        }

        _markets[name] = market;
    }

    private MarginTier? ReadTier()
    {
        var start = _file.Has(TierStart) ? _file.NonNegative(TierStart, ifEmpty: 0) : 0;
        var initial = ReadInitialMargin();
        var maintenance = ReadRate(MaintenanceMargin);
        if (start > MarketSetting.MaxAmount)
        {
            start = _file.Invalid(TierStart, "OUT_OF_RANGE", "give the start of a tier in dollars");
        }

        return start is null || initial is null || maintenance is null
            ? null
            : new MarginTier(start.Value, initial.Value, maintenance.Value);
    }

    private double? ReadInitialMargin()
    {
        if (_file.IsEmpty(MaxLeverage))
        {
            return ReadRate(_file.Has(InitialMargin) ? InitialMargin : MaxLeverage);
        }

        var implied = 1 / _file.Positive(MaxLeverage);
        if (implied is > 1 or < MarketSetting.MinRate)
        {
            return _file.Invalid(MaxLeverage, "OUT_OF_RANGE", "write a leverage from 1 to 10000, such as 50");
        }

        // Exchanges round the margin that a leverage implies.
        var stated = _file.IsEmpty(InitialMargin) ? implied : ReadRate(InitialMargin);
        return stated / implied is < 0.9 or > 1.1
            ? _file.Invalid(MaxLeverage, "INCONSISTENT_COLUMNS", "it must be 1 / initialMargin; keep one of the two")
            : stated;
    }

    private double? ReadRate(FileColumn column)
    {
        var rate = _file.Fraction(column);
        return rate < MarketSetting.MinRate
            ? _file.Invalid(column, "OUT_OF_RANGE", "a margin must be at least 0.01 %; write 5 % as 0.05")
            : rate;
    }

    private MarginMarket? AddTier(string name, MarginTier tier)
    {
        var first = _markets.GetValueOrDefault(name);
        var implied = first?.Factor ?? UnifiedSymbol.Parse(name)?.Base ?? DefaultFactor;
        var factor = _file.IsEmpty(Follows) ? implied : _file.Text(Follows);
        if (ReadCap(first?.OpenInterestCap ?? Quantity.None) is not { } cap)
        {
            return null;
        }

        var market = new MarginMarket(name, MarkPrice: 1, factor)
        {
            Tiers = [.. first?.Tiers ?? [], tier],
            OpenInterestCap = cap,
        };
        var problem = market switch
        {
            { Factor: BookAsset.DollarFactor } => $"{name} follows USD, so it could never move; name another factor",
            { Tiers.Count: > MarketSetting.MaxTiers } => $"{name} has more than {MarketSetting.MaxTiers} tiers",
            _ when FindOtherSpelling(market) is { } clash =>
                $"{clash.Written} differs from {clash.Known} only in case; use one spelling",
            _ when first is null && _markets.Count == MaxMarkets => $"the file has more than {MaxMarkets} markets",
            _ when first is not null && (first.Factor != factor || first.OpenInterestCap != cap) =>
                $"'follows' or 'openInterestCap' differs from the first tier of {name}; repeat it or leave it empty",
            _ => market.FindInvalidTier()?.Message,
        };
        if (problem is not null)
        {
            _file.Error(null, "MARGIN", problem);
            return null;
        }

        return market;
    }

    /// <summary>Finds a name or a factor of an earlier row that differs from a market's only in case.</summary>
    private (string Written, string Known)? FindOtherSpelling(MarginMarket market)
    {
        foreach (var written in new[] { market.Name, market.Factor })
        {
            if (!_spellings.TryAdd(written, written) && _spellings[written] != written)
            {
                return (written, _spellings[written]);
            }
        }

        return null;
    }

    private double? ReadCap(double ifEmpty)
    {
        if (_file.IsEmpty(Cap))
        {
            return ifEmpty;
        }

        var cap = _file.NonNegative(Cap);
        return cap > MarketSetting.MaxAmount ? _file.Invalid(Cap, "OUT_OF_RANGE", "give the cap in dollars") : cap;
    }
}
