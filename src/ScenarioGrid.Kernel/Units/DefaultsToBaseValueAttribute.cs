namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter whose default is the base value of another parameter of the same instance. It keeps that value
/// when a sweep, preset, search, stress case or override changes the other parameter.
/// </summary>
/// <remarks>
/// The base value is the one under <c>current</c> in the campaign file, or else the one in its scenario. The marked
/// parameter must have the same unit as the other one, or be a plain number if that is a choice. Its declared default
/// stands for "not set", and is usually <see cref="Quantity.None"/>.
/// </remarks>
/// <param name="parameter">Name of the other parameter in campaign files.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DefaultsToBaseValueAttribute(string parameter) : Attribute
{
    /// <summary>Name of the other parameter in campaign files.</summary>
    public string Parameter { get; } = parameter;

    /// <summary>
    /// True if the parameter also applies to an instance with input data. Otherwise it must be excluded there, because
    /// the data provides the reference.
    /// </summary>
    public bool AppliesWithData { get; init; }

    /// <summary>True if the parameter only records the base value, so that users are not shown it.</summary>
    public bool IsHidden { get; init; }
}
