using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Starters.Systems;

/// <summary>An instance of a <see cref="CoupledSystem"/>.</summary>
/// <param name="Name">Its name in the campaign.</param>
/// <param name="Chain">The name of its chain, or null if it states none.</param>
/// <param name="Instance">Its kind, parameters and data.</param>
public sealed record SystemMember(string Name, string? Chain, InstanceSpec Instance)
{
    /// <summary>The key of a pool's own contract in <see cref="Addresses"/>. No imported symbol has a dot.</summary>
    public const string PoolKey = "pool.address";

    /// <summary>Its name in the registry, or null if <see cref="SystemCampaign.InstancesFile"/> defines it.</summary>
    public string? RegisteredName { get; init; }

    /// <summary>The symbol that it trades, backs or holds, or null if it has none or its book lists several.</summary>
    public string? Asset { get; init; }

    /// <summary>The symbol that sellers receive at a venue, or null for dollars.</summary>
    public string? QuoteAsset { get; init; }

    /// <summary>The known addresses of its tokens, by symbol.</summary>
    public IReadOnlyDictionary<string, string> Addresses { get; init; } = new Dictionary<string, string>();

    /// <summary>The names of its venues, if it is a router. They give it its chain and its asset.</summary>
    public IReadOnlyList<string> Venues { get; init; } = [];

    internal PositionBook? Book { get; } = FindBook(Instance);

    /// <summary>The accounts of an exchange that has a file of markets, or null.</summary>
    internal MarginBook? Markets => Instance.Kind.Data.OfType<MarginBook>().FirstOrDefault(book => book.HasTiers);

    /// <summary>The name of its chain, or its own name if it is on none.</summary>
    internal string Site => Chain ?? Name;

    /// <summary>True if it can have an oracle and a router for each price factor.</summary>
    internal bool HasFactors =>
        Markets is not null || (Book is not null && (Instance.Kind.AcceptsFactorPricing || Book.Pricing is not null));

    internal bool IsExchange => Instance.Kind.Family == Family.Margin && (Markets is not null || HasSlot("oracle"));

    /// <summary>True for an exchange whose margin is partly in a token. <see cref="Asset"/> then names that token.
    /// </summary>
    internal bool TakesTokens => IsExchange && (GetValue("collateralShare") > 0
        || Instance.Kind.Data.OfType<MarginBook>().Any(book => book.HasTokenCollateral));

    internal bool IsSurface => Instance.Kind.Family == Family.Oracles && Instance.Kind.FindPort("skew") is not null;

    internal bool IsFund => HasSlot("covered") && Instance.Kind.FindPort("unpaid") is not null;

    /// <summary>True for a fund whose capital follows a price.</summary>
    internal bool HoldsToken => IsFund && GetValue("tokenShare") > 0;

    /// <summary>True for Maker, which reads its prices with a delay.</summary>
    internal bool IsMaker => Instance.Kind.Name == "maker-lending";

    /// <summary>True for a lender with the rules of Morpho Blue.</summary>
    internal bool IsMorpho => Instance.Kind.IndexOf("rules") is >= 0 and var index
        && Instance.Kind.Parameters[index].Choices?[(int)Instance.Values[index]] == "morpho-blue";

    internal bool IsVenue => Instance.Kind.Family == Family.Venues;

    /// <summary>True for a bridge that locks an asset and mints claims on it.</summary>
    internal bool IsBridge => Instance.Kind.Family == Family.Bridges && Instance.Kind.IndexOf("tvl") >= 0;

    /// <summary>Returns the full book of a lender under the terms that it sets, or null if it has none.</summary>
    public static PositionBook? FindBook(InstanceSpec instance) =>
        instance.Kind.GetBook(instance.Values) ?? instance.Kind.Data.OfType<PositionBook>().FirstOrDefault()?.Unmerge();

    /// <summary>Returns true if both members sell the same token in the same imported pool.</summary>
    public bool IsSamePool(SystemMember other) => Chain == other.Chain && Asset == other.Asset
        && Addresses.TryGetValue(PoolKey, out var pool) && pool == other.Addresses.GetValueOrDefault(PoolKey);

    /// <summary>Returns true if it is at a site, or on no chain and therefore available at all.</summary>
    internal bool Serves(string site) => Chain is null || Chain == site;

    internal bool HasSlot(string name) => Instance.Kind.Slots.Any(slot => slot.Name == name);

    /// <summary>Returns true if its kind has a parameter that its snapshot does not set.</summary>
    internal bool LeavesUnset(string name) =>
        Instance.Kind.IndexOf(name) >= 0 && !Instance.WrittenParameters.Contains(name);

    /// <summary>Returns the value of a parameter, or 0 if the kind has none of that name.</summary>
    internal double GetValue(string name) =>
        Instance.Kind.IndexOf(name) is >= 0 and var index ? Instance.Values[index] : 0;

    /// <summary>Returns its line in a campaign, with entries of the form "key: value". Null entries are left out.
    /// </summary>
    /// <remarks>An entry may start with a line break.</remarks>
    internal string Format(params IEnumerable<string?> entries)
    {
        var source = RegisteredName is null ? null : $"from: {YamlText.Quote(RegisteredName)}";
        string?[] all = [source, Chain is null || IsFund ? null : $"chain: {Chain}", .. entries];
        return $"{Name}: {StarterYaml.FlowMap(all.OfType<string>())}".Replace(" \n", "\n", StringComparison.Ordinal);
    }
}
