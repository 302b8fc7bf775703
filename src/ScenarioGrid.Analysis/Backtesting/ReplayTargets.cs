namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The user's choice of the instances that receive the data of an event.</summary>
/// <param name="Lender">The name of the lender, or null if the campaign has only one.</param>
/// <param name="Markets">Assignments of price factors to replayed markets, such as "ETH=ether".</param>
public sealed record ReplayTargets(string? Lender, IReadOnlyList<string> Markets);
