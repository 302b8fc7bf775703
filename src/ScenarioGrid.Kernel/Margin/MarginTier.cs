namespace ScenarioGrid.Kernel.Margin;

/// <summary>The margin rates of the part of a position that lies above a value.</summary>
/// <param name="Start">The value in dollars from which the rates apply. It is 0 in a market's first tier.</param>
/// <param name="InitialMargin">The share of that part that is needed to open it, above 0 and at most 1.</param>
/// <param name="MaintenanceMargin">The share below which it is liquidated, at most the initial margin.</param>
public readonly record struct MarginTier(double Start, double InitialMargin, double MaintenanceMargin);
