namespace ScenarioGrid.Kernel.Components;

/// <summary>The spacing of the values that a search tries within a <see cref="TacticRange"/>.</summary>
public enum TacticScale
{
    /// <summary>Equal differences. Switches and choices use this scale, with their indices as values.</summary>
    Linear,

    /// <summary>Equal ratios. Both ends of the range must be positive.</summary>
    Logarithmic,

    /// <summary>Equal ratios of the distance from 1. The range must lie entirely on one side of 1.</summary>
    LogDistanceFromOne,
}

/// <summary>An interval of values that an attacker may choose for a tactic in one configuration.</summary>
/// <param name="Parameter">The name of the parameter in campaign files.</param>
/// <param name="Low">The smallest value, in base units.</param>
/// <param name="High">The largest value, in base units.</param>
/// <param name="Scale">The spacing of the values that are tried.</param>
public sealed record TacticRange(string Parameter, double Low, double High, TacticScale Scale = TacticScale.Linear);
