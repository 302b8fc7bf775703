using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// An estimator that reduces the per-path values of a measure to one number with a confidence interval.
/// </summary>
/// <remarks>
/// Each subclass is one statistic, or one family of statistics that differ by a percentage in their name, such as p95
/// and p99. <see cref="StatisticCatalog"/> discovers the subclasses.
/// Other code asks the members of this class, and never tests the name or the type of a statistic.
/// </remarks>
public abstract class Statistic(string name)
{
    /// <summary>
    /// Name that follows the measure in a campaign file, such as <c>mean</c>, <c>p99.9</c> or <c>es95</c>.
    /// </summary>
    public string Name { get; } = name;

    /// <summary>The share of the paths in the tail that the statistic describes, or 0 if it has no level.</summary>
    public virtual double TailShare => 0;

    /// <summary>The percentage of the paths at or below a percentile, or null for any other statistic.</summary>
    public abstract decimal? Percentile { get; }

    /// <summary>The kind of test that decides a limit.</summary>
    public abstract LimitTest LimitTest { get; }

    /// <summary>The kind of test that detects a change on paired paths.</summary>
    public abstract PairedTest PairedTest { get; }

    /// <summary>True if the median takes the place of this statistic in a case that is itself a tail event.</summary>
    public abstract bool IsReplacedByMedian { get; }

    /// <summary>True if a limit on the statistic can be compared with the value of a single path.</summary>
    public abstract bool IsComparableWithPaths { get; }

    /// <summary>The statistic whose labels describe this one if the measure indicates an event by 0 or 1.</summary>
    public virtual Statistic EventEquivalent => this;

    /// <summary>One-sentence definition of the statistic.</summary>
    public abstract string Definition { get; }

    /// <summary>Returns the unit of the statistic, given that of the measure.</summary>
    public abstract UnitInfo GetUnit(UnitInfo measureUnit);

    /// <summary>Returns bounds of the statistic, given those of the measure.</summary>
    public abstract (double Lowest, double Highest) GetBounds(double lowest, double highest);

    /// <summary>Returns the display label of this statistic for the given measure label.</summary>
    public abstract string GetLabel(string measure);

    /// <summary>Returns the display label of this statistic for a measure that is a loss.</summary>
    public virtual string GetLossLabel(string loss) => GetLabel(loss);

    /// <summary>Returns the label without the measure, such as "VaR 99".</summary>
    public virtual string GetShortLabel(bool isLoss) => Name;

    /// <summary>Returns a sentence that defines the short label, or null if it needs none.</summary>
    public virtual string? DefineShortLabel(bool isLoss) => null;

    /// <summary>Estimates the statistic from a sample, in the unit of the measure.</summary>
    public Estimate Evaluate(Sample sample)
    {
        ArgumentNullException.ThrowIfNull(sample);
        return sample.Paths == 0 ? Estimate.NoData : AllowForUnobservedPaths(Compute(sample), sample);
    }

    /// <summary>
    /// True if the confidence interval allows for events that were not observed on any path. For other statistics, an
    /// unobserved event gives an interval of zero width, unless the sample has a <see cref="WorstPath"/>.
    /// </summary>
    public bool BoundsUnobservedEvents => LimitTest is LimitTest.EventCount or LimitTest.BreachCount;

    /// <summary>Returns true if the single highest path, or else the single lowest, determines the statistic.</summary>
    public bool IsExtreme(bool isHighest) => LimitTest == (isHighest ? LimitTest.HighestPath : LimitTest.LowestPath);

    /// <summary>Returns false if so few paths determine an estimate that they cannot support an interval.</summary>
    internal virtual bool HasEnoughPaths(Sample sample, Estimate estimate) => estimate.HasInterval;

    /// <summary>Returns an estimate with the interval at <see cref="Estimate.RepeatedTestLevel"/>.</summary>
    internal virtual Estimate WidenForInterimTest(Estimate estimate, Sample sample) =>
        estimate.WidenForRepeatedTest().ClampTo(sample);

    /// <summary>Returns an estimate with the interval for the last of the stages of a sequential test.</summary>
    /// <param name="estimate">The result of <see cref="Evaluate"/>. It has data.</param>
    /// <param name="sample">The sample of the last stage.</param>
    /// <param name="stages">The stages so far.</param>
    /// <param name="limit">The value with which the interval is compared.</param>
    internal virtual Estimate WidenForLaterStage(Estimate estimate, Sample sample, TestStage[] stages, double limit) =>
        WidenForInterimTest(estimate, sample);

    /// <summary>
    /// Returns the influence function, which maps the value of one path to its first-order effect on the statistic, up
    /// to an offset and a scale factor. It is 0 for statistics without sampling error.
    /// </summary>
    internal virtual Func<double, double> Influence(Sample sample) => _ => 0;

    /// <summary>Computes the statistic of a sample with at least one path.</summary>
    protected abstract Estimate Compute(Sample sample);

    /// <summary>Extends the interval of an estimate towards the sample's worst paths.</summary>
    private protected virtual Estimate AllowForUnobservedPaths(Estimate estimate, Sample sample) => estimate;
}

/// <summary>
/// An attribute that registers a statistic under its name, or a family under a pattern such as <c>p{percent}</c>.
/// </summary>
/// <param name="name">
/// The name. A family's name ends in <c>{percent}</c>, and its constructor takes the name and the percentage.
/// </param>
/// <param name="examples">Names that help texts and suggestions list for a family.</param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class StatisticAttribute(string name, params string[] examples) : Attribute
{
    /// <summary>Name or pattern.</summary>
    public string Name { get; } = name;

    /// <summary>Common members of a family; empty for a single statistic.</summary>
    public IReadOnlyList<string> Examples { get; } = examples;
}
