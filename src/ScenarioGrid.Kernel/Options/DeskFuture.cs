namespace ScenarioGrid.Kernel.Options;

/// <summary>A position in a dated or perpetual future, whose profit so far is part of the account's equity.</summary>
/// <param name="Size">The size in coins. It is negative for a short position.</param>
/// <param name="Price">The mark price in dollars per coin.</param>
/// <param name="Years">The time to expiry in years of 365 days, or null for a perpetual.</param>
public sealed record DeskFuture(double Size, double Price, double? Years);
