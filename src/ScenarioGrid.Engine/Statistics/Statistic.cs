namespace ScenarioGrid.Engine.Statistics;

/// <summary>
/// An estimator that reduces the per-path values of a measure to one number with a confidence interval.
/// </summary>
/// <remarks>
/// Each subclass is one statistic, or one family of statistics that differ by a percentage in their name, such as p95
/// and p99. <see cref="StatisticCatalog"/> discovers the subclasses.
/// </remarks>
public abstract class Statistic(string name)
{
    /// <summary>
    /// Name that follows the measure in a campaign file, such as <c>mean</c>, <c>p99.9</c> or <c>es95</c>.
    /// </summary>
    public string Name { get; } = name;

    /// <summary>The share of the paths in the tail that the statistic describes, or 0 if it has no level.</summary>
    public virtual double TailShare => 0;

    /// <summary>One-sentence definition of the statistic.</summary>
    public abstract string Definition { get; }

    /// <summary>Returns the display label of this statistic for the given measure label.</summary>
    public abstract string GetLabel(string measure);

    /// <summary>Returns the display label of this statistic for a measure that is a loss.</summary>
    public virtual string GetLossLabel(string loss) => GetLabel(loss);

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
    public virtual bool BoundsUnobservedEvents => false;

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
