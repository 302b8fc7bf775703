namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Declares the allowed range of a parameter or port. Validation, error messages, help and the schema all use this one
/// declaration.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class BoundsAttribute(double low, double high = double.PositiveInfinity) : Attribute
{
    /// <summary>Smallest allowed value, in base units.</summary>
    public double Low { get; } = low;

    /// <summary>Largest allowed value, in base units.</summary>
    public double High { get; } = high;

    /// <summary>True if only integers are allowed.</summary>
    public bool IsInteger { get; init; }

    /// <summary>True for a limit that also accepts <c>none</c>, which is <see cref="Quantity.None"/>.</summary>
    public bool AllowsNone { get; init; }
}
