using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Cases;

/// <summary>
/// The time for which the checks wait for a rule, because formulas do not show when they have settled.
/// </summary>
/// <param name="Steps">The number of steps to wait, for at most a year, besides the rule's own durations.</param>
/// <param name="Work">The most work of all rules in that time, as their sizes times their steps.</param>
internal sealed record RuleWait(double Steps, double Work)
{
    /// <summary>The wait of every check that continues a case (assumed).</summary>
    public static RuleWait Usual { get; } = new(Steps: 1e5, Work: 5e7);

    /// <summary>The wait of one more look at a few paths, which finds a slow drain (assumed).</summary>
    public static RuleWait Longest { get; } = new(Steps: double.PositiveInfinity, Work: 4e8);

    /// <summary>Returns the wait in seconds for one rule.</summary>
    /// <param name="rule">The rule.</param>
    /// <param name="durations">The sum of the durations among its parameters.</param>
    /// <param name="system">All instances, since every rule steps during the wait.</param>
    public double GetSeconds(Instance rule, double durations, IEnumerable<Instance> system)
    {
        var workPerSecond = system.Sum(other => other.Kind.Program?.Size / GetStep(other)) ?? 0;
        return Math.Min(Math.Min(Tick.SecondsPerYear, Steps * GetStep(rule)) + durations, Work / workPerSecond);
    }

    private static double GetStep(Instance instance) =>
        instance.Kind.Program is null ? 1 : instance.ParameterValues[instance.Kind.IndexOf(RuleProgram.Every)];
}
