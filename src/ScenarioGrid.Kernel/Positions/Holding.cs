namespace ScenarioGrid.Kernel.Positions;

/// <summary>The balances of an account in one asset.</summary>
/// <param name="Asset">The index of the asset in <see cref="PositionBook.Assets"/>.</param>
/// <param name="Supplied">Tokens supplied, including interest.</param>
/// <param name="Borrowed">Tokens borrowed, including interest.</param>
/// <param name="Threshold">
/// The liquidation threshold of this position, as in Aave's e-mode, or null if the asset's threshold applies.
/// </param>
/// <param name="Bonus">The liquidation bonus of this position, or null if the asset's bonus applies.</param>
public readonly record struct Holding(int Asset, double Supplied, double Borrowed, double? Threshold, double? Bonus);
