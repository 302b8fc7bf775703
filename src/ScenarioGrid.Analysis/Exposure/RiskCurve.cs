namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The debt at risk for several sizes of one change.</summary>
/// <param name="Name">The asset or price factor that changes, or <see cref="PriceShock.AllVolatile"/>.</param>
/// <param name="Changes">The relative price moves, or the cuts of a threshold, as fractions.</param>
/// <param name="Risks">The debt at risk after each change.</param>
public sealed record RiskCurve(string Name, IReadOnlyList<double> Changes, IReadOnlyList<DebtAtRisk> Risks)
{
    /// <summary>The largest liquidatable debt after any of the changes.</summary>
    public double MaxLiquidatableDebt => Risks.Max(risk => risk.LiquidatableDebt);

    /// <summary>Returns the debt at risk after one of <see cref="Changes"/>.</summary>
    public DebtAtRisk At(double change) => Changes.Zip(Risks).First(point => point.First == change).Second;
}
