namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a loss that counts random thefts at their rates, and the scenario's thefts as simulated.</summary>
/// <remarks>
/// Its mean needs few paths, unless an attack or a <see cref="StartsLossAttribute"/> shock reaches the instance. A rare
/// path can then lose everything, so limits treat it like a port with a <see cref="HasExposureAttribute"/>.
/// </remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ExpectedLossAttribute : Attribute;
