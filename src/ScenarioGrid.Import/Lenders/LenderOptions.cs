using ScenarioGrid.Import.Chains;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The settings that imports of lenders share.</summary>
public sealed record LenderOptions
{
    /// <summary>False to write no starter campaign. The book then needs neither debt nor a price that moves.</summary>
    public bool WritesCampaign { get; init; } = true;

    /// <summary>The first block whose logs are scanned for borrowers, or null for the contract's first block.</summary>
    public long? FromBlock { get; init; }

    /// <summary>Known borrowers, or null. With a list, logs are scanned only if <see cref="FromBlock"/> is set.
    /// </summary>
    public IReadOnlyCollection<Address>? Borrowers { get; init; }

    /// <summary>The most blocks in one request for logs, or null to find the provider's limit.</summary>
    public long? MaxLogRange { get; init; }

    /// <summary>The dollar price of the unit in which the lender's oracle quotes, or null if that is the dollar.
    /// </summary>
    public double? QuotePrice { get; init; }

    /// <summary>Price factors by the symbols of assets. They replace the factors that the importer assumes.</summary>
    public IReadOnlyDictionary<string, string> Follows { get; init; } = new Dictionary<string, string>();

    /// <summary>The price factors of an earlier import, by symbol. They are kept, because campaigns refer to them.
    /// </summary>
    public IReadOnlyDictionary<string, string> EarlierFactors { get; init; } = new Dictionary<string, string>();

    /// <summary>The losses that the lender accepts if a collateral fails, each as ASSET=AMOUNT.</summary>
    public IReadOnlyList<string> Accepted { get; init; } = [];

    /// <summary>Oracles by the symbols of assets. They replace those that the importer infers.</summary>
    public IReadOnlyDictionary<string, AssetOracle> Oracles { get; init; } = new Dictionary<string, AssetOracle>();

    /// <summary>The oracles that the user gave to an earlier import, by symbol. <see cref="Oracles"/> replace them.
    /// </summary>
    public IReadOnlyDictionary<string, AssetOracle> EarlierOracles { get; init; } =
        new Dictionary<string, AssetOracle>();

    /// <summary>The Uniswap pools in which liquidators sell, by the symbol of the collateral.</summary>
    public IReadOnlyDictionary<string, Address> Venues { get; init; } = new Dictionary<string, Address>();
}
