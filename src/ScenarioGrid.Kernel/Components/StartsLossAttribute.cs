namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a stress input by which a shock takes funds, as stolen keys and deep reorgs do.</summary>
/// <remarks>See <see cref="ExpectedLossAttribute"/>.</remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class StartsLossAttribute : Attribute;
