namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter whose default is the base value of another parameter of the same instance. It keeps that value
/// when a sweep, preset, search, stress case or override changes the other parameter.
/// </summary>
/// <remarks>
/// The base value is the one under <c>current</c> in the campaign file, or else the one in its scenario. The marked
/// parameter must have the same unit as the other one, and the declared default <see cref="Quantity.None"/>. It must be
/// excluded if the instance has input data, which then provides the reference.
/// </remarks>
/// <param name="parameter">Name of the other parameter in campaign files.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DefaultsToBaseValueAttribute(string parameter) : Attribute
{
    /// <summary>Name of the other parameter in campaign files.</summary>
    public string Parameter { get; } = parameter;
}
