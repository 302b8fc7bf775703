using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Evidence;

/// <summary>The effect of the inputs that a campaign leaves at their defaults or lists as assumptions.</summary>
/// <param name="InputsScreened">The number of inputs that were varied, alone or in a group, with a conclusion.</param>
/// <param name="Effects">Up to five inputs with the largest effect. Those that overturn a verdict come first.</param>
public sealed record AssumptionScreening(int InputsScreened, IReadOnlyList<AssumptionEffect> Effects)
{
    /// <summary>The largest number of effects.</summary>
    public const int MaxEffects = 5;

    /// <summary>
    /// The number of inputs that deserve screening: assumed defaults, sourced estimates and listed assumptions. Nothing
    /// is known about the effect of those that were not screened.
    /// </summary>
    public int InputsEligible { get; init; }

    /// <summary>
    /// The number of eligible inputs without a plausible alternative, such as choices and features that are switched
    /// off. The other inputs that were not screened were cut off by the budget or made the simulation fail.
    /// </summary>
    public int InputsWithoutRange { get; init; }

    /// <summary>The listed values that violate a constraint or cannot be simulated in at least one cell.</summary>
    public IReadOnlyList<InputOverride> Untested { get; init; } = [];

    /// <summary>The cells that were screened: the current and the recommended one, if the budget allowed.</summary>
    public IReadOnlyList<long> Cells { get; init; } = [];

    /// <summary>The number of paths that were simulated.</summary>
    public long Paths { get; init; }
}

/// <summary>The effect of giving one input another plausible value.</summary>
/// <param name="Owner">The name of the instance, attack or shock.</param>
/// <param name="Parameter">The name of the parameter.</param>
/// <param name="Value">The value that the run used, in base units.</param>
/// <param name="TriedValue">The plausible value, in base units.</param>
/// <param name="Cell">The cell in which the effect was measured.</param>
/// <param name="Criterion">The index of the affected result among the objectives followed by the limits.</param>
/// <param name="Before">The result with <paramref name="Value"/>.</param>
/// <param name="After">The result with <paramref name="TriedValue"/>, on the same paths.</param>
/// <param name="VerdictAfter">
/// The verdict of the limits with <paramref name="TriedValue"/>, or null if the campaign has no limit or the paths were
/// too few to reproduce the run's own verdict.
/// </param>
/// <param name="OverturnsVerdict">
/// True if that value turns a pass into a failure or a failure into a pass, at 95 % confidence.
/// </param>
public sealed record AssumptionEffect(
    string Owner, string Parameter, double Value, double TriedValue, long Cell, int Criterion, Estimate Before,
    Estimate After, Verdict? VerdictAfter, bool OverturnsVerdict)
{
    /// <summary>The other instances of the same kind that share the default and were changed with it.</summary>
    public IReadOnlyList<string> OtherOwners { get; init; } = [];

    /// <summary>The run's verdict for the cell in the case that was screened.</summary>
    public Verdict VerdictBefore { get; init; }

    /// <summary>True if the value turns a pass of the screened case into an undecided result.</summary>
    public bool WeakensPass => VerdictBefore == Verdict.Pass && VerdictAfter == Verdict.Undecided;

    /// <summary>The name of the stress case in which the effect was measured, or null for the base case.</summary>
    public string? StressCase { get; init; }

    /// <summary>The number of paths behind <see cref="Before"/> and <see cref="After"/>.</summary>
    public int Paths { get; init; }
}
