using System.Text.RegularExpressions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Diagnostics;
using static ScenarioGrid.Grains.Snapshots.SnapshotRules;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The chain and the assets that connect an instance to others. Each is null until a snapshot states it.
/// </summary>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceLinks")]
[Immutable]
internal sealed partial record InstanceLinks(
    [property: Id(0)] string? Chain, [property: Id(1)] string? Asset, [property: Id(2)] string? QuoteAsset)
{
    private const int MaxAddresses = 256;

    public static InstanceLinks From(SnapshotContent content) =>
        new(content.FindChain(), content.Asset, content.QuoteAsset);

    /// <exception cref="GridException">INVALID.</exception>
    public static void Check(SnapshotContent content, InstanceCategory category)
    {
        Require(content.Chain is null || ChainPattern().IsMatch(content.Chain),
            "the name of a chain has at most 32 lower-case letters, digits and '-', and starts with a letter");
        Require(content.Chain is null || content.Chain == From(content).Chain,
            $"the block is on {From(content).Chain}, not on {content.Chain}; leave out --chain");
        Require(new[] { content.Asset, content.QuoteAsset }.OfType<string>().All(SafeName.IsSymbol),
            $"the symbol of an asset must have 1 to {SafeName.MaxSymbolLength} printable characters");
        Require(content.QuoteAsset is null || (category == InstanceCategory.Venue && content.Asset is not null),
            "only a venue has a quote asset, and it needs --asset too");
        Require(content.QuoteAsset?.Equals(content.Asset, StringComparison.OrdinalIgnoreCase) != true,
            $"a venue cannot trade {content.Asset} for itself; correct --asset or --quote");

        var addresses = content.Addresses ?? [];
        var areValid = addresses.All(token => SafeName.IsValid(token.Key) && SafeName.IsValid(token.Value ?? ""));
        Require(addresses.Count <= MaxAddresses && areValid,
            $"a snapshot takes at most {MaxAddresses} addresses; for each and for its symbol, {SafeName.Rule}");
    }

    /// <summary>Adds the links that a later snapshot omits.</summary>
    /// <exception cref="GridException">CONFLICT: it changes one, so campaigns would connect it wrongly.</exception>
    public SnapshotContent Complete(SnapshotContent content, string name)
    {
        string? Keep(string? earlier, string? later, string label) =>
            earlier is null || later is null || earlier.Equals(later, StringComparison.OrdinalIgnoreCase)
                ? earlier ?? later
                : throw new GridException(GridErrorCode.Conflict,
                    $"{name} has the {label} {earlier}, not {later}; remove it first, or use another name");

        var chain = Keep(Chain, From(content).Chain, "chain");
        return content with
        {
            Chain = content.Block is null ? chain : content.Chain,
            Asset = Keep(Asset, content.Asset, "asset"),
            QuoteAsset = Keep(QuoteAsset, content.QuoteAsset, "quote asset"),
        };
    }

    [GeneratedRegex(@"\A[a-z][a-z0-9-]{0,31}\z")]
    private static partial Regex ChainPattern();
}
