using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.Units;

/// <summary>The value of a limit that is not set. Campaign files write it as <c>none</c>.</summary>
/// <remarks>Only parameters with <see cref="BoundsAttribute.AllowsNone"/> accept it. Zero always means zero.</remarks>
public static class Quantity
{
    /// <summary>No limit: positive infinity, which is above every limit and is never reached.</summary>
    public const double None = double.PositiveInfinity;

    /// <summary>The spelling of <see cref="None"/> in campaign files and reports.</summary>
    public const string NoneText = "none";
}

/// <summary>A number with its unit, in the base unit of <typeparamref name="TUnit"/>.</summary>
/// <param name="Value">The number in base units: seconds, dollars, tokens, fractions of one.</param>
public readonly record struct Quantity<TUnit>(double Value)
    where TUnit : IUnit
{
    /// <summary>True for a limit that is not set: <see cref="Quantity.None"/>.</summary>
    public bool IsNone => double.IsPositiveInfinity(Value);

    /// <summary>Converts to the number in base units, so that equations do not need <c>.Value</c>.</summary>
    public static implicit operator double(Quantity<TUnit> quantity) => quantity.Value;

    /// <summary>Converts to a vector with the same value on every path.</summary>
    public static implicit operator Vec(Quantity<TUnit> quantity) => quantity.Value;

    public override string ToString() => $"{Value} {TUnit.Info.Symbol}".TrimEnd();
}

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

/// <summary>
/// Marks a parameter as a resource of the attacker, such as a budget. The severity of the attack multiplies it, up to
/// its upper bound.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AttackResourceAttribute : Attribute;

/// <summary>The direction in which a change of a parameter harms the operator of the market.</summary>
public enum AdverseDirection
{
    /// <summary>Lower values are worse.</summary>
    Lower,

    /// <summary>Higher values are worse.</summary>
    Higher,
}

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
}

/// <summary>A parameter record whose values constrain each other.</summary>
public interface IConstrainedParameters
{
    /// <summary>
    /// Returns one entry for each violated constraint, with the parameter's name in campaign files and a message that
    /// includes the offending values.
    /// </summary>
    IEnumerable<(string Parameter, string Message)> Check();
}
