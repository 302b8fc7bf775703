using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>The result of one limit in the current configuration.</summary>
/// <remarks>
/// The state of a monitor is the verdict of the whole run. It can be worse than that of every limit, for example if a
/// finer time step changes the result.
/// </remarks>
/// <param name="Text">
/// The limit in the words of the campaign file, such as <c>aave.badDebt.p99 &lt; 2.5M USD</c>.
/// </param>
/// <param name="Measure">The measure and its statistic, such as <c>aave.badDebt.p99</c>.</param>
/// <param name="Comparison">One of &lt;, &lt;=, &gt; and &gt;=.</param>
/// <param name="Limit">The limit, in base units.</param>
/// <param name="Unit">
/// The symbol of the base unit, such as "USD" or "s". It is "fraction" for a share or probability, where 1 means 100 %,
/// and empty for other numbers.
/// </param>
/// <param name="Verdict">The verdict of this limit in the case that the values describe.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.LimitReading")]
[Immutable]
public sealed record LimitReading(
    [property: Id(0)] string Text,
    [property: Id(1)] string Measure,
    [property: Id(2)] string Comparison,
    [property: Id(3)] double Limit,
    [property: Id(4)] string Unit,
    [property: Id(5)] Verdict Verdict)
{
    /// <summary>The display name of the measure and its statistic.</summary>
    [Id(6)]
    public string Label { get; init; } = "";

    /// <summary>The estimate in base units, or null if there is no data or it is not finite.</summary>
    [Id(7)]
    public double? Value { get; init; }

    /// <summary>The lower bound of the 95 % confidence interval, or null if the paths do not bound it.</summary>
    [Id(8)]
    public double? Low { get; init; }

    /// <summary>The upper bound of the 95 % confidence interval, or null if the paths do not bound it.</summary>
    [Id(9)]
    public double? High { get; init; }

    /// <summary>The estimate with its unit, such as "3.1M USD".</summary>
    [Id(10)]
    public string ValueText { get; init; } = "";

    /// <summary>The limit with its unit, such as "2.5M USD".</summary>
    [Id(11)]
    public string LimitText { get; init; } = "";

    /// <summary>
    /// The stress case or the attacker's tactic that the values describe, or null for the base case. It is set
    /// if that case gives the limit a worse verdict than the base case does.
    /// </summary>
    [Id(12)]
    public string? Case { get; init; }

    /// <summary>For a limit on a probability, the measure's mean in the base case, in base units. Otherwise null.
    /// </summary>
    [Id(13)]
    public double? Mean { get; init; }

    /// <summary>That mean with its unit, or null.</summary>
    [Id(14)]
    public string? MeanText { get; init; }

    /// <summary>The named case to which the limit applies, such as "theft", or null if it has no single one.</summary>
    [Id(15)]
    public string? NamedCase { get; init; }

    /// <summary>Names the case that the values describe, including the named case of the limit.</summary>
    public string DescribeCase() =>
        string.Join(", ", new[] { NamedCase, Case }.OfType<string>().DefaultIfEmpty("base case"));
}
