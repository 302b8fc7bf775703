using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Governance;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Pools;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using static ScenarioGrid.Grains.Snapshots.SnapshotRules;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>A validated refresh schedule. No error repeats a value that may be a secret pasted by mistake.</summary>
internal sealed class ImportRequest
{
    private const int MaxOptions = 16;
    private const int MaxOptionLength = 2000;
    private const double MinPrice = 1e-9;
    private const double MaxPrice = 1e9;
    private const double MaxValue = 1e12;

    /// <summary>The longest endpoint name that an error repeats. The keys of providers are longer.</summary>
    private const int MaxQuotedNameLength = 20;

    private static readonly TimeSpan MaxInterval = TimeSpan.FromDays(30);

    /// <summary>The name and the kind of the instance that each kind of import gives.</summary>
    private static readonly OrderedDictionary<string, (string Instance, string Kind)> Imports = new()
    {
        [AaveImporter.Kind] = ("lending", "cdp-lending"),
        [MorphoImporter.Kind] = ("lending", "cdp-lending"),
        [PoolImporter.UniswapV2] = ("pool", "constant-product-venue"),
        [PoolImporter.UniswapV3] = ("pool", "concentrated-liquidity-venue"),
        [SafeImporter.Kind] = ("safe", "council-treasury"),
        [GovernorImporter.Kind] = ("dao", "token-governance"),
    };

    private readonly Dictionary<string, string> _values;
    private readonly List<string> _knownOptions = [];
    private readonly EarlierSnapshot _earlier;

    /// <exception cref="GridException">INVALID.</exception>
    public ImportRequest(RefreshSchedule schedule, MonitoringOptions options, EarlierSnapshot? earlier = null)
    {
        CheckShape(schedule, options);
        Require(Address.TryParse(schedule.Address ?? "", out var address), $"the address must be {Address.Format}");
        _values = schedule.Options ?? [];
        _earlier = earlier ?? EarlierSnapshot.None;
        Kind = Imports[schedule.Import].Kind;
        Importer = CreateImporter(schedule.Import, address);
        Chain = new ChainOptions(new RpcOptions(options.Endpoints[schedule.Endpoint]))
        {
            ChainId = Integer("chain-id", 1, long.MaxValue),
            EarlierBlock = _earlier.Block is { } block ? (block.ChainId, block.Number) : null,
            CacheFolder = options.ImportCacheFolder,
        };
        var instance = Imports[schedule.Import].Instance;
        var rows = instance == "lending" ? Integer("rows", ReducedBook.MinRows, ReducedBook.MaxRows) : null;
        Files = new SnapshotFileOptions
        {
            Instance = instance,
            Overrides = rows is null ? [] : [FormattableString.Invariant($"{instance}.positions.rows={rows}")],
        };
        Require(_values.Keys.All(_knownOptions.Contains),
            $"an option is unknown; an import of {schedule.Import} takes {string.Join(", ", _knownOptions)}");
    }

    /// <summary>The component kind that the import gives.</summary>
    public string Kind { get; }

    public Importer Importer { get; }

    public ChainOptions Chain { get; }

    public SnapshotFileOptions Files { get; }

    /// <exception cref="GridException">INVALID: this process does not know the endpoint.</exception>
    public static void CheckEndpoint(string name, MonitoringOptions options)
    {
        var problem = name.Length <= MaxQuotedNameLength && SafeName.IsValid(name)
            ? $"the endpoint '{name}' is not configured; add it"
            : "the endpoint is not configured; give a name, never a URL or a key, and add it";
        var names = string.Join(", ", options.Endpoints.Keys.Order(StringComparer.Ordinal));
        var known = names.Length == 0 ? "" : $", or choose one of {names}";
        Require(options.Endpoints.ContainsKey(name),
            $"{problem} to the connections file of the silos or of 'scenariogrid ui'{known}");
    }

    private static void CheckShape(RefreshSchedule schedule, MonitoringOptions options)
    {
        CheckEndpoint(schedule.Endpoint ?? "", options);
        Require(Imports.ContainsKey(schedule.Import ?? ""),
            $"the kind of import must be one of {string.Join(", ", Imports.Keys)}");
        var min = options.MinInterval.TotalSeconds;
        Require(schedule.IntervalSeconds >= min && schedule.IntervalSeconds <= MaxInterval.TotalSeconds,
            FormattableString.Invariant($"the time between refreshes must be from {min} s to 30 days"));
        var values = schedule.Options ?? [];
        Require(values.Count <= MaxOptions && values.Values.All(text => text is { Length: > 0 and <= MaxOptionLength }),
            "a refresh takes at most 16 options, each of 1 to 2,000 characters");
    }

    private Importer CreateImporter(string kind, Address address) => kind switch
    {
        AaveImporter.Kind => new AaveImporter(address, ReadLenderOptions()),
        MorphoImporter.Kind => CreateMorphoImporter(address),
        SafeImporter.Kind => new SafeImporter(address) { Value = Number("value", 1, MaxValue) },
        GovernorImporter.Kind => CreateGovernorImporter(address),
        _ => CreatePoolImporter(kind, address),
    };

    private MorphoImporter CreateMorphoImporter(Address address)
    {
        var allocator = Text("public-allocator");
        Require(allocator is null || Address.TryParse(allocator, out _),
            $"the option public-allocator must be {Address.Format}");
        return new MorphoImporter(address, ReadMarket(), ReadLenderOptions())
        {
            Allocator = allocator is null ? null : Address.Parse(allocator),
        };
    }

    private PoolImporter CreatePoolImporter(string kind, Address address) =>
        new(kind, address) { Quote = Text("quote"), QuotePrice = Number("quote-price", MinPrice, MaxPrice) };

    private GovernorImporter CreateGovernorImporter(Address address)
    {
        var token = Text("token");
        Require(token is null || Address.TryParse(token, out _), $"the option token must be {Address.Format}");
        return new GovernorImporter(address)
        {
            Token = token is null ? null : Address.Parse(token),
            TokenPrice = Number("token-price", MinPrice, MaxPrice),
            Value = Number("value", 1, MaxValue),
            BlockSeconds = Number("block-time", 0.01, 3600),
        };
    }

    private string ReadMarket()
    {
        var id = Text("market");
        Require(id is ['0', 'x', .. { Length: 64 } digits] && digits.All(char.IsAsciiHexDigit),
            "the option market must give the id of the market: 0x and 64 hexadecimal digits");
        return id!;
    }

    private LenderOptions ReadLenderOptions()
    {
        var follows = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var pair in Text("follows")?.Split(',') ?? [])
        {
            var parts = pair.Split('=', StringSplitOptions.TrimEntries);
            Require(parts.Length == 2 && parts.All(SafeName.IsValid) && follows.TryAdd(parts[0], parts[1]),
                "the option follows takes distinct pairs such as weETH=ETH, separated by commas");
        }

        return new LenderOptions
        {
            WritesCampaign = false,
            FromBlock = Integer("from-block", 0, long.MaxValue),
            MaxLogRange = Integer("log-range", 1, int.MaxValue),
            QuotePrice = Number("quote-price", MinPrice, MaxPrice),
            Follows = follows,
            EarlierFactors = _earlier.Factors,
        };
    }

    private string? Text(string name)
    {
        _knownOptions.Add(name);
        return _values.GetValueOrDefault(name);
    }

    private long? Integer(string name, long min, long max)
    {
        var text = Text(name);
        var isNumber = long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value);
        Require(text is null || (isNumber && value >= min && value <= max),
            FormattableString.Invariant($"the option {name} must be an integer from {min} to {max}"));
        return text is null ? null : value;
    }

    private double? Number(string name, double min, double max)
    {
        var text = Text(name);
        var isNumber = double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value);
        Require(text is null || (isNumber && value >= min && value <= max),
            FormattableString.Invariant($"the option {name} must be a number from {min} to {max}"));
        return text is null ? null : value;
    }
}
