namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The library crisis from which a shock or attack takes its values.</summary>
/// <param name="Name">The name in the library.</param>
/// <param name="Assumed">The values that have no source, each written as "kind.parameter".</param>
public sealed record CrisisOrigin(string Name, IReadOnlyList<string> Assumed);
