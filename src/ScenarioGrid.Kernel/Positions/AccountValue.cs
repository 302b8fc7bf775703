namespace ScenarioGrid.Kernel.Positions;

/// <summary>The dollar values of an account at given prices.</summary>
/// <param name="Collateral">The value of all supplied assets.</param>
/// <param name="LiquidationLimit">The sum of each supplied asset's value times its liquidation threshold.</param>
/// <param name="Debt">The value of all borrowed assets.</param>
public readonly record struct AccountValue(double Collateral, double LiquidationLimit, double Debt)
{
    /// <summary>The part of <see cref="Collateral"/> that liquidators can seize.</summary>
    public double Pledged { get; init; } = Collateral;

    /// <summary>The liquidation limit divided by the debt. It is infinite without debt.</summary>
    public double HealthFactor => Debt > 0 ? LiquidationLimit / Debt : double.PositiveInfinity;

    /// <summary>True if the health factor is below 1.</summary>
    public bool IsLiquidatable => LiquidationLimit < Debt;

    /// <summary>The debt in excess of the pledged assets, or 0.</summary>
    public double DebtAboveCollateral => Math.Max(Debt - Pledged, 0);
}
