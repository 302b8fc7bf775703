namespace ScenarioGrid.Kernel.Margin;

/// <summary>Positions that share their margin: all cross positions of an owner, or one isolated position.</summary>
/// <param name="Owner">The owner's identifier in the file, or an empty text if it is not known.</param>
/// <param name="Equity">The collateral plus the unrealised profit at the mark prices, in dollars.</param>
/// <param name="Positions">At least one position.</param>
public sealed record MarginAccount(string Owner, double Equity, IReadOnlyList<MarginPosition> Positions)
{
    /// <summary>The market value of the tokens that the account has posted as margin. The equity includes it.</summary>
    public double TokenCollateral { get; init; }
}
