namespace ScenarioGrid.Client.Monitoring;

/// <summary>The signers and limits of a bridge. A value is null if the kind does not have it or it is not set.
/// </summary>
/// <param name="Signers">The number of signers.</param>
/// <param name="Threshold">The number of signatures that move funds.</param>
/// <param name="Limit">The most that can leave in one window, in dollars.</param>
/// <param name="LimitWindowSeconds">The length of that window.</param>
/// <param name="ValueAtRisk">The dollar value that a holder of enough keys could take. It is an exposure, not a
/// quantile.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.BridgeSecurity")]
[Immutable]
public sealed record BridgeSecurity(
    [property: Id(0)] int? Signers,
    [property: Id(1)] int? Threshold,
    [property: Id(2)] double? Limit,
    [property: Id(3)] double? LimitWindowSeconds,
    [property: Id(4)] double? ValueAtRisk);
