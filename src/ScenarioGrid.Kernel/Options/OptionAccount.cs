namespace ScenarioGrid.Kernel.Options;

/// <summary>An account with positions in one underlying.</summary>
/// <param name="Equity">The value of the account in dollars, including its options and coins at their marks.</param>
/// <param name="Holdings">The positions.</param>
public sealed record OptionAccount(double Equity, DeskHoldings Holdings)
{
    /// <summary>
    /// True if the account's margin comes from scenarios, where the exchange has any, and false if it has the standard
    /// margin. By default, it is true for an account that holds options.
    /// </summary>
    public bool HasPortfolioMargin { get; init; } = Holdings.Options.Count > 0;

    /// <summary>The maintenance margin in dollars that the exchange reports, or null.</summary>
    public double? StatedMaintenanceMargin { get; init; }
}
