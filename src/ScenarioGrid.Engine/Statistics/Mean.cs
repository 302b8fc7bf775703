namespace ScenarioGrid.Engine.Statistics;

/// <summary>Arithmetic mean with Student's t interval.</summary>
/// <remarks>
/// The interval is approximate, because it knows only the values that occurred. <see cref="TailMean"/> extends it for
/// those that did not. With a single path, it is unbounded.
/// </remarks>
[Statistic("mean")]
public sealed class Mean() : TailMean("mean", tail: 1)
{
    public override string Definition => "Arithmetic mean over all paths.";

    /// <summary>The mean of an event indicator is the probability of the event.</summary>
    public override Statistic EventEquivalent => new Probability();

    public override PairedTest PairedTest => PairedTest.Location;

    public override bool IsReplacedByMedian => false;

    public override string GetLabel(string measure) => $"{measure} on average";

    internal override Func<double, double> Influence(Sample sample) => value => value;

    protected override Estimate Compute(Sample sample)
    {
        var n = (double)sample.Paths;
        var estimate = sample.Paths == 1 || !sample.IsFinite
            ? Estimate.Unbounded(sample.Mean, sample.Paths)
            : Estimate.Symmetric(
                sample.Mean, Math.Sqrt(sample.SquaredDeviations / (n - 1) / n), n - 1, sample.Paths);
        return estimate.ClampTo(sample);
    }
}
