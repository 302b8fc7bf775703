namespace ScenarioGrid.Client.Monitoring;

/// <summary>The dollars at stake in a bridge. A value is null if it depends on other instances.</summary>
/// <param name="ValueHeld">The value that the bridge secures.</param>
/// <param name="ValueAtRisk">The most that one attack route takes. It is an exposure, not a quantile.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.BridgeSecurity")]
[Immutable]
public sealed record BridgeSecurity([property: Id(5)] double? ValueHeld, [property: Id(4)] double? ValueAtRisk);
