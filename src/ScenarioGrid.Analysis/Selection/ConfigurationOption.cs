using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The reason why a configuration is listed as an option.</summary>
public enum OptionKind
{
    /// <summary>It passes when the assumed inputs vary, whereas the recommended configuration is conditional.</summary>
    Unconditional,

    /// <summary>It is the configuration that the rule would choose if a change were required.</summary>
    BestPassing,

    /// <summary>It passes and is clearly better on the goal.</summary>
    BetterGoal,

    /// <summary>It passes and is closest to the current configuration.</summary>
    SmallestChange,

    /// <summary>It passes and is clearly better on an objective other than the primary one.</summary>
    BetterOnOtherObjective,

    /// <summary>It is undecided, and would be chosen if it were shown to pass.</summary>
    Undecided,

    /// <summary>It is a preset of the campaign, and is listed whatever its verdict.</summary>
    Preset,
}

/// <summary>An alternative to the recommended configuration.</summary>
/// <param name="Cell">The alternative.</param>
/// <param name="Kind">The reason why it is listed.</param>
/// <param name="Gain">
/// The improvement of the goal over the recommended configuration in the base case, in the unit of the primary
/// objective. It includes priced objectives, is negative for a deterioration, and is null without a primary objective.
/// </param>
/// <param name="Changes">The change of each objective from the recommended configuration to the alternative.</param>
public sealed record ConfigurationOption(
    EvaluatedCell Cell, OptionKind Kind, Estimate? Gain, IReadOnlyList<ObjectiveChange> Changes);
