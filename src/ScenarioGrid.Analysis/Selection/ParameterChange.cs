using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The reason why a change is needed, which is found by reverting that change alone.</summary>
public enum ChangeReason
{
    /// <summary>Without the change, a limit is breached.</summary>
    Limit,

    /// <summary>Without the change, a stress case breaks the configuration.</summary>
    StressCase,

    /// <summary>Without the change, a limit is breached when the assumed inputs vary.</summary>
    Assumptions,

    /// <summary>Without the change, the goal is clearly worse.</summary>
    Goal,

    /// <summary>Without the change, the configuration is shown neither to pass nor to fail.</summary>
    Undecided,

    /// <summary>The configuration without the change has no result.</summary>
    NotEvaluated,
}

/// <summary>A recommended change of one setting.</summary>
/// <param name="Axis">The index of the setting among the axes of the sweep.</param>
/// <param name="Current">The current value, in base units.</param>
/// <param name="Recommended">The recommended value, in base units.</param>
/// <param name="Reverted">The recommended configuration without this change, or null if it has no result.</param>
/// <param name="Reason">The reason why the change is needed.</param>
public sealed record ParameterChange(
    int Axis, double Current, double Recommended, EvaluatedCell? Reverted, ChangeReason Reason)
{
    /// <summary>The stress case that breaks <see cref="Reverted"/>, or null if the reason is another.</summary>
    public string? StressCase { get; init; }

    /// <summary>The value in the next proposal. It is the recommended value unless a step limit applies.</summary>
    public double NextStep { get; init; } = Recommended;
}
