namespace ScenarioGrid.Engine.Statistics;

/// <summary>Turns the values of one measure over all paths of a cell into one number with a confidence
/// interval.</summary>
/// <remarks>One file is one statistic (or one family with a number in its name); <see cref="StatisticCatalog"/> finds
/// it.</remarks>
public abstract class Statistic(string name)
{
    /// <summary>Name as a campaign writes it after the measure: <c>mean</c>, <c>p99.9</c>, <c>es95</c>.</summary>
    public string Name { get; } = name;

    /// <summary>What the number is, in one sentence.</summary>
    public abstract string Definition { get; }

    /// <summary>What people call it, around the words for a measure: "bad debt in the worst 1 % of cases".</summary>
    public abstract string Words(string measure);

    /// <summary>The statistic of a sample, in the unit of the measure.</summary>
    public Estimate Of(Sample sample)
    {
        ArgumentNullException.ThrowIfNull(sample);
        return sample.Paths == 0 ? Estimate.NoData
            : sample.Led is { } led ? ((ILedStatistic)this).Of(sample, led).Within(sample) : Compute(sample);
    }

    /// <summary>True where the interval bounds what no path has met yet: for others, what never happened has no
    /// spread.</summary>
    public virtual bool BoundsTheUnseen => false;

    /// <summary>How far a path of a value pulls the statistic of a sample, up to a constant and a factor; 0 for all
    /// where the statistic has no noise.</summary>
    internal virtual Func<double, double> Influence(Sample sample) => _ => 0;

    /// <summary>The statistic of a sample of at least one path.</summary>
    protected abstract Estimate Compute(Sample sample);
}

/// <summary>A statistic that can be told of paths that were led to a rare event.</summary>
internal interface ILedStatistic
{
    /// <summary>The statistic of a sample of at least one path.</summary>
    Estimate Of(Sample sample, LedPaths led);
}

/// <summary>Registers a statistic under its name, or a family under a pattern such as <c>p{percent}</c>.</summary>
/// <param name="name">The name; a family ends in <c>{percent}</c> and its class takes (name, percent).</param>
/// <param name="examples">Names that help texts and suggestions list for a family.</param>
[AttributeUsage(AttributeTargets.Class)]
public sealed class StatisticAttribute(string name, params string[] examples) : Attribute
{
    /// <summary>Name or pattern.</summary>
    public string Name { get; } = name;

    /// <summary>Common members of a family; empty for a single statistic.</summary>
    public IReadOnlyList<string> Examples { get; } = examples;
}
