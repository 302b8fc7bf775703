namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The immediate cost to one instance's present users of moving from the current configuration.</summary>
/// <param name="Cell">The number of the cell to which the configuration moves.</param>
/// <param name="Instance">The name of the instance, such as a lender.</param>
/// <param name="Liquidatable">The debt or open interest that becomes liquidatable at once, in USD.</param>
/// <param name="Total">All debt or open interest of the instance, in USD.</param>
public sealed record ChangeCost(long Cell, string Instance, double Liquidatable, double Total);
