namespace ScenarioGrid.Client.Contracts;

/// <summary>A page of a campaign's log.</summary>
/// <param name="Lines">The log entries.</param>
/// <param name="Next">The position at which the next page starts.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.LogPage")]
[Immutable]
public sealed record LogPage([property: Id(0)] LogLine[] Lines, [property: Id(1)] long Next);

/// <summary>An entry in a campaign's log.</summary>
/// <param name="Ms">Time of the event, in milliseconds since 1970 by the store's clock.</param>
/// <param name="Text">A description of the event.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.LogLine")]
[Immutable]
public sealed record LogLine([property: Id(0)] long Ms, [property: Id(1)] string Text);
