namespace ScenarioGrid.Kernel.Components;

/// <summary>The stress input by which a shock stages an <see cref="AttackRoute"/>.</summary>
/// <param name="Instance">The name of the shock's target, such as the owner of a bridge.</param>
/// <param name="Port">The name of the stress input, as in <see cref="ShockAttribute.StressInput"/>.</param>
/// <param name="MinValue">The smallest value of a shock that opens the route, such as a number of operators.</param>
public sealed record RouteTrigger(string Instance, string Port, double MinValue = 0);
