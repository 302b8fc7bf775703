using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>Largest value over the simulated paths.</summary>
/// <remarks>Further paths can raise it, so its interval extends to the exposure or the measure's bound.</remarks>
[Statistic("max")]
internal sealed class Maximum() : Statistic("max")
{
    public override string Definition =>
        "Largest value over the simulated paths. Further paths can raise it.";

    public override decimal? Percentile => null;

    public override LimitTest LimitTest => LimitTest.HighestPath;

    public override PairedTest PairedTest => PairedTest.Tail;

    public override bool IsReplacedByMedian => true;

    public override bool IsComparableWithPaths => true;

    public override UnitInfo GetUnit(UnitInfo measureUnit) => measureUnit;

    public override (double Lowest, double Highest) GetBounds(double lowest, double highest) => (lowest, highest);

    public override string GetLabel(string measure) => $"highest {measure} on any path";

    internal override Estimate WidenForInterimTest(Estimate estimate, Sample sample) => estimate;

    protected override Estimate Compute(Sample sample)
    {
        var ceiling = sample.Highest?.GetCeiling(sample.Max) ?? double.PositiveInfinity;
        return new Estimate(sample.Max, sample.Max, ceiling, 0, sample.Paths).ClampTo(sample);
    }
}
