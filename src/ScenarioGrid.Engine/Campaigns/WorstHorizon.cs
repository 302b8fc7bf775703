namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A request for the worst value that a measure would have if the scenario ended at any later tick.</summary>
/// <param name="FirstTick">The index of the first tick at whose end the measure is read.</param>
/// <param name="AdverseSign">1 if higher values are worse, and otherwise -1.</param>
internal sealed record WorstHorizon(int FirstTick, int AdverseSign);
