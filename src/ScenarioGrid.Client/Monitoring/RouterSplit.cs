namespace ScenarioGrid.Client.Monitoring;

/// <summary>How a registered router would split immediate sales, given the latest snapshots of its venues.</summary>
/// <param name="Venues">The venues that the router names.</param>
/// <param name="Sales">The sales, by increasing size.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.RouterSplit")]
[Immutable]
public sealed record RouterSplit(
    [property: Id(0)] RouterVenue[] Venues,
    [property: Id(1)] RoutedSale[] Sales);

/// <summary>One venue of a router.</summary>
/// <param name="Name">Its registered name.</param>
/// <param name="Snapshot">Its latest version, or null if it has none.</param>
/// <param name="IsUsed">False if the sales leave it out.</param>
/// <param name="Problem">The reason why it is left out or stale, or null.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.RouterVenue")]
[Immutable]
public sealed record RouterVenue(
    [property: Id(0)] string Name,
    [property: Id(1)] SnapshotSummary? Snapshot,
    [property: Id(2)] bool IsUsed,
    [property: Id(3)] string? Problem);

/// <summary>One sale through a router. Amounts are dollars at the price before the sale.</summary>
/// <param name="Size">The amount that is offered.</param>
/// <param name="Legs">The amount that each of <see cref="RouterSplit.Venues"/> buys.</param>
/// <param name="Cost">The part of these amounts that the seller loses to price impact and fees.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.RoutedSale")]
[Immutable]
public sealed record RoutedSale(
    [property: Id(0)] double Size,
    [property: Id(1)] double[] Legs,
    [property: Id(2)] double Cost)
{
    /// <summary>The amount that is sold at once. The rest is beyond the router's limits or the venues' depth.</summary>
    public double Sold => Legs.Sum();
}
