namespace ScenarioGrid.Engine.Statistics;

/// <summary>Smallest value over the simulated paths.</summary>
/// <remarks>The value is exact for these paths but does not bound other paths. For inference, use a quantile.</remarks>
[Statistic("min")]
internal sealed class Minimum() : Statistic("min")
{
    public override string Definition =>
        "Smallest value over the simulated paths (exact for them, no inference beyond).";

    public override string GetLabel(string measure) => $"lowest {measure} on any path";

    /// <summary>Further paths can only lower the minimum.</summary>
    internal override Estimate WidenForEarlyTest(Estimate estimate, Sample sample) =>
        estimate with { Low = double.NegativeInfinity };

    protected override Estimate Compute(Sample sample) => Estimate.Exact(sample.Min, sample.Paths);
}
