namespace ScenarioGrid.Kernel.Positions;

/// <summary>The oracle by which a lender prices an asset.</summary>
/// <param name="Type">The type of the oracle.</param>
/// <param name="MinPrice">The minimum price in dollars, for <see cref="OracleType.Floor"/>.</param>
public readonly record struct AssetOracle(OracleType Type, double MinPrice = 0);
