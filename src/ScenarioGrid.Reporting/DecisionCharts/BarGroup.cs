using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>Adjacent bars of a <see cref="BarChart"/> that share a label.</summary>
internal sealed record BarGroup(string Label, IReadOnlyList<Bar> Bars);

/// <summary>One bar of a <see cref="BarChart"/>.</summary>
/// <param name="Role">The role of the configuration, such as "current". It may be empty.</param>
/// <param name="Estimate">The value and its interval, or null if it was not simulated.</param>
/// <param name="Verdict">The verdict, or null if no limit applies.</param>
internal sealed record Bar(string Role, Estimate? Estimate, VerdictLabel? Verdict)
{
    /// <summary>The text in place of a missing estimate.</summary>
    public string MissingText { get; init; } = "not run";
}
