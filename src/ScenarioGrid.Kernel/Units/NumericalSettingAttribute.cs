namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter that controls the accuracy of a computation or the definition of a measure, such as a number of
/// cohorts. It describes nothing in the modelled system, so its default is not an assumption.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class NumericalSettingAttribute : Attribute;
