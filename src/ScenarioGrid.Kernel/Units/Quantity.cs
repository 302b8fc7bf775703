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
