using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>
/// An attack whose tactic in the file loses more than the attacker accepts, so that the limits of one case are tested
/// without it. The search for other tactics still applies.
/// </summary>
/// <param name="Cell">The number of the cell.</param>
/// <param name="Attack">The name of the attack.</param>
/// <param name="StressCase">The name of the stress case, or null for the base case.</param>
/// <param name="Settings">The settings of the cell, followed by those of the stress case, if any.</param>
/// <param name="Profit">The attacker's mean profit with the tactic in the file, in USD.</param>
/// <param name="MaxLoss">The loss that the attacker accepts, in USD.</param>
public sealed record ExcludedAttack(
    long Cell, string Attack, string? StressCase, double[] Settings, Estimate Profit, double MaxLoss)
{
    /// <summary>Returns a request in which some attacks do not take place. Its random numbers stay the same.</summary>
    internal static CaseRequest Remove(CaseRequest request, IEnumerable<ExcludedAttack> attacks) => request with
    {
        Overrides = [.. request.Overrides, .. attacks.Select(entry => new InputOverride(entry.Attack, "severity", 0))],
        KeepsTimeGrid = request.KeepsTimeGrid || request.Overrides.Count == 0,
    };

    /// <summary>Returns true if the attack is excluded from the case with these settings.</summary>
    internal bool AppliesTo(double[] settings) => Settings.AsSpan().SequenceEqual(settings);
}
