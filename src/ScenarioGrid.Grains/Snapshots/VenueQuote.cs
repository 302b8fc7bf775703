using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The answer of a venue to a router.</summary>
/// <param name="Status">The venue, with the version that is quoted.</param>
/// <param name="Asset">The symbol that it trades, or null if it states none.</param>
/// <param name="Outputs">The rows of each output, for a token that costs one dollar. It is null if the depth depends
/// on other instances.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.VenueQuote")]
[Immutable]
internal sealed record VenueQuote(
    [property: Id(0)] InstanceStatus Status,
    [property: Id(1)] string? Asset,
    [property: Id(2)] Dictionary<string, double[]>? Outputs);

/// <summary>The outcome of a sale at a venue.</summary>
/// <param name="Sold">The dollars that the venue takes, at the price before the sale.</param>
/// <param name="Proceeds">The dollars that it pays.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.VenueFill")]
[Immutable]
internal sealed record VenueFill([property: Id(0)] double Sold, [property: Id(1)] double Proceeds);
