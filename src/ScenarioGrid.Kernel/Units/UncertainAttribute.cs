namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter as an uncertainty that the operator of the market does not control. A reverse stress test moves
/// such parameters in the adverse direction, unless the campaign declares its own uncertainties.
/// </summary>
/// <param name="stressCase">Name of the stress direction. Parameters with the same name are stressed together.</param>
/// <param name="direction">Adverse direction of the parameter.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class UncertainAttribute(string stressCase, AdverseDirection direction) : Attribute
{
    /// <summary>Name of the stress direction.</summary>
    public string StressCase => stressCase;

    /// <summary>Adverse direction of the parameter.</summary>
    public AdverseDirection Direction => direction;

    /// <summary>
    /// Value in base units that the parameter reaches at least at a severity of 1, or NaN for none. Use it if a
    /// multiple of the default would not be a meaningful stress.
    /// </summary>
    public double Severe { get; init; } = double.NaN;
}
