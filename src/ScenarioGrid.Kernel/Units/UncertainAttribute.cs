namespace ScenarioGrid.Kernel.Units;

/// <summary>
/// Marks a parameter as an uncertainty that the operator of the market does not control. If a campaign declares no
/// uncertainties, its configurations are evaluated in default stress cases that move such parameters in the adverse
/// direction.
/// </summary>
/// <param name="stressCase">Name of the stress case. Parameters with the same name are stressed together.</param>
/// <param name="direction">Adverse direction of the parameter.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class UncertainAttribute(string stressCase, AdverseDirection direction) : Attribute
{
    /// <summary>Name of the stress case.</summary>
    public string StressCase => stressCase;

    /// <summary>Adverse direction of the parameter.</summary>
    public AdverseDirection Direction => direction;

    /// <summary>
    /// Value in base units that the parameter reaches at least in the moderate stress case, or NaN for none. Use it if
    /// a multiple of the default would not be a meaningful stress.
    /// </summary>
    public double Moderate { get; init; } = double.NaN;

    /// <summary>Value in base units that the parameter reaches at least in the other stress cases, or NaN.</summary>
    public double Severe { get; init; } = double.NaN;
}
