namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Declares the range from which a default is drawn when the assumed inputs vary. Use it where the rule for the unit
/// does not fit, as for a default of zero. If both ends equal the default, it is not varied.
/// </summary>
/// <param name="low">Lowest plausible value, in base units.</param>
/// <param name="high">Highest plausible value, in base units.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class PlausibleAttribute(double low, double high) : Attribute
{
    /// <summary>Lowest plausible value, in base units.</summary>
    public double Low { get; } = low;

    /// <summary>Highest plausible value, in base units.</summary>
    public double High { get; } = high;
}
