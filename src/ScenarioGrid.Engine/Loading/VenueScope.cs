using ScenarioGrid.Engine.Inputs.Positions;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The chain and the asset of a registered venue or router. An unstated one matches any other.</summary>
/// <param name="Chain">The name of the chain, or null.</param>
/// <param name="Asset">The symbol that is sold, or null.</param>
public readonly record struct VenueScope(string? Chain, string? Asset)
{
    /// <summary>Returns the scope of a router. Its first matching venue that states a missing value gives it.</summary>
    public VenueScope Complete(IEnumerable<VenueScope> venues) => venues.Aggregate(this, (router, venue) =>
        router.DescribeMismatch(venue) is null
            ? new VenueScope(router.Chain ?? venue.Chain, router.Asset ?? venue.Asset)
            : router);

    /// <summary>Returns the reason why a router of this scope cannot sell at a venue, or null if it can.</summary>
    public string? DescribeMismatch(VenueScope venue)
    {
        if (Asset is not null && venue.Asset is { } asset
            && !AssetSymbols.IsSameOrWrapped(asset, Asset) && !AssetSymbols.IsSameOrWrapped(Asset, asset))
        {
            return $"it trades {asset}, not {Asset}";
        }

        return Chain is null || venue.Chain is null || venue.Chain == Chain
            ? null
            : $"it is on {venue.Chain}, not on {Chain}";
    }
}
