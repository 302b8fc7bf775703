namespace ScenarioGrid.Kernel.Margin;

/// <summary>The dollar values of a <see cref="MarginAccount"/> at given prices.</summary>
/// <param name="Equity">The collateral plus the unrealised profit.</param>
/// <param name="Value">The value of the long and the short positions together.</param>
/// <param name="MaintenanceMargin">The sum of the positions' maintenance margins. Positions are not netted.</param>
public readonly record struct MarginState(double Equity, double Value, double MaintenanceMargin)
{
    /// <summary>True if the equity is below the maintenance margin.</summary>
    public bool IsLiquidatable => Equity < MaintenanceMargin;

    /// <summary>The loss in excess of the collateral, or 0.</summary>
    public double NegativeEquity => Math.Max(-Equity, 0);
}
