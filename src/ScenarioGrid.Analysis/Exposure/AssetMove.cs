namespace ScenarioGrid.Analysis.Exposure;

/// <summary>A move of one asset's price while all other prices stay.</summary>
/// <param name="Asset">The name of the asset.</param>
/// <param name="Move">The relative move. A fall of 30 % is -0.3.</param>
public sealed record AssetMove(string Asset, double Move);
