using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The figure by which a run judged one limit of a configuration, as <c>report.json</c> has it.</summary>
/// <param name="Value">The figure in base units. It is NaN if it is not known.</param>
/// <param name="Mark">The verdict, or null if the figure shows nothing.</param>
/// <param name="Source">The code of the computation, such as "after-horizon", or null.</param>
/// <param name="StressCase">The label of the stress case, or null for the scenario.</param>
/// <param name="IsMedian">True if a median replaced the limit's statistic.</param>
/// <param name="IsPartial">True if the figure is only a bound.</param>
public sealed record StoredLimit(
    double Value, Verdict? Mark, string? Source, string? StressCase, bool IsMedian, bool IsPartial);
