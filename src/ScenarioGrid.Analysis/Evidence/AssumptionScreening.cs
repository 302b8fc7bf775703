using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The effect of the inputs that a campaign leaves at their defaults.</summary>
/// <param name="InputsScreened">The number of inputs that were varied.</param>
/// <param name="Effects">Up to five inputs with the largest effect. Those that overturn a verdict come first.</param>
public sealed record AssumptionScreening(int InputsScreened, IReadOnlyList<AssumptionEffect> Effects);

/// <summary>The effect of giving one input another plausible value in the base case.</summary>
/// <param name="Owner">The name of the instance, attack or shock.</param>
/// <param name="Parameter">The name of the parameter.</param>
/// <param name="Value">The value that the run used, in base units.</param>
/// <param name="TriedValue">The plausible value, in base units.</param>
/// <param name="Cell">The cell in which the effect was measured.</param>
/// <param name="Criterion">The index of the affected result among the objectives followed by the limits.</param>
/// <param name="Before">The result with <paramref name="Value"/>.</param>
/// <param name="After">The result with <paramref name="TriedValue"/>, on the same paths.</param>
/// <param name="VerdictAfter">The verdict of the limits with <paramref name="TriedValue"/>.</param>
/// <param name="OverturnsVerdict">True if that value turns a pass into a failure or a failure into a pass.</param>
public sealed record AssumptionEffect(
    string Owner, string Parameter, double Value, double TriedValue, long Cell, int Criterion, Estimate Before,
    Estimate After, Verdict VerdictAfter, bool OverturnsVerdict);
