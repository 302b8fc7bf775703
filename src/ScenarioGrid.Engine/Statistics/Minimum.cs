using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>Smallest value over the simulated paths.</summary>
/// <remarks>Further paths can lower it, so its interval extends to the exposure or the measure's bound.</remarks>
[Statistic("min")]
internal sealed class Minimum() : Statistic("min")
{
    public override string Definition =>
        "Smallest value over the simulated paths. Further paths can lower it.";

    public override decimal? Percentile => null;

    public override LimitTest LimitTest => LimitTest.LowestPath;

    public override PairedTest PairedTest => PairedTest.Tail;

    public override bool IsReplacedByMedian => true;

    public override bool IsComparableWithPaths => true;

    public override UnitInfo GetUnit(UnitInfo measureUnit) => measureUnit;

    public override (double Lowest, double Highest) GetBounds(double lowest, double highest) => (lowest, highest);

    public override string GetLabel(string measure) => $"lowest {measure} on any path";

    internal override Estimate WidenForInterimTest(Estimate estimate, Sample sample) => estimate;

    protected override Estimate Compute(Sample sample)
    {
        var floor = -sample.Lowest?.Negate().GetCeiling(-sample.Min) ?? double.NegativeInfinity;
        return new Estimate(sample.Min, floor, sample.Min, 0, sample.Paths).ClampTo(sample);
    }
}
