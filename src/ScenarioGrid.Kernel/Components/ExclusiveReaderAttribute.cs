namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks an input whose source may be read by only one instance of this kind. Each reader records the full amount, so a
/// second reader would count it twice.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ExclusiveReaderAttribute : Attribute;
