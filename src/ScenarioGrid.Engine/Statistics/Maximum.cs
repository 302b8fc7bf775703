namespace ScenarioGrid.Engine.Statistics;

/// <summary>Largest value over the simulated paths.</summary>
/// <remarks>The value is exact for these paths but does not bound other paths. For inference, use a quantile.</remarks>
[Statistic("max")]
internal sealed class Maximum() : Statistic("max")
{
    public override string Definition =>
        "Largest value over the simulated paths (exact for them, no inference beyond).";

    public override string GetLabel(string measure) => $"highest {measure} on any path";

    /// <summary>Further paths can only raise the maximum.</summary>
    internal override Estimate WidenForEarlyTest(Estimate estimate, Sample sample) =>
        estimate with { High = double.PositiveInfinity };

    protected override Estimate Compute(Sample sample) => Estimate.Exact(sample.Max, sample.Paths);
}
