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

    /// <summary>The number in base units: equations need no <c>.Value</c>.</summary>
    public static implicit operator double(Quantity<TUnit> quantity) => quantity.Value;

    /// <summary>The same number on some paths.</summary>
    public static implicit operator Vec(Quantity<TUnit> quantity) => quantity.Value;

    public override string ToString() => $"{Value} {TUnit.Info.Symbol}".TrimEnd();
}

/// <summary>The allowed range of a parameter or a port, written once: validation, error text, help and schema come from
/// it.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class BoundsAttribute(double low, double high = double.PositiveInfinity) : Attribute
{
    /// <summary>Smallest allowed value, in base units.</summary>
    public double Low { get; } = low;

    /// <summary>Largest allowed value, in base units.</summary>
    public double High { get; } = high;

    /// <summary>True when only whole numbers are allowed.</summary>
    public bool Whole { get; init; }

    /// <summary>True for a limit that also accepts <c>none</c>, which is <see cref="Quantity.None"/>.</summary>
    public bool AllowsNone { get; init; }
}

/// <summary>What an attacker has to spend or to win by: the severity of the attack multiplies it, up to its upper
/// bound.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class MeansAttribute : Attribute;

/// <summary>Which way a parameter is worse for who runs the market.</summary>
public enum Worse
{
    Lower,
    Higher,
}

/// <summary>What nobody who runs the market decides. Where a campaign does not say what may come, its settings are
/// tried in worlds in which it is worse.</summary>
/// <param name="world">What such a world is called: parameters that share a name get worse together.</param>
/// <param name="worse">Which way is worse.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ChanceAttribute(string world, Worse worse) : Attribute
{
    public string World => world;

    public Worse Worse => worse;
}

/// <summary>Parameters whose values constrain each other.</summary>
public interface IChecked
{
    /// <summary>Every broken rule: which parameter (as in the campaign file) and what is wrong, with its
    /// numbers.</summary>
    IEnumerable<(string Parameter, string Message)> Check();
}
