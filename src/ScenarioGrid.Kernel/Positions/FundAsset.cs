namespace ScenarioGrid.Kernel.Positions;

/// <summary>One token of a fund. At most one of the amount and the value is above 0.</summary>
/// <param name="Name">The name of the token's market, ignoring case.</param>
/// <param name="Amount">The number of tokens held.</param>
/// <param name="Value">The dollar value held at the market's initial price.</param>
/// <param name="Target">The target weight, from 0 to 1.</param>
public sealed record FundAsset(string Name, double Amount, double Value, double Target);
