using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>A parameter that a likelihood is maximised over.</summary>
/// <remarks>The optimiser works on the coordinate asinh(value / scale). It is linear below the scale and logarithmic
/// above it, so that a bound of 0 can be reached.</remarks>
/// <param name="Name">The name of the component's parameter.</param>
/// <param name="Scale">A magnitude below which relative changes of the value do not matter.</param>
/// <param name="Low">The lowest value to try.</param>
/// <param name="High">The highest value to try.</param>
internal sealed record ModelParameter(
    string Name, double Scale, double Low = double.NegativeInfinity, double High = double.PositiveInfinity)
{
    public double LowCoordinate => ToCoordinate(Low);

    public double HighCoordinate => ToCoordinate(High);

    /// <summary>Computes the inverse hyperbolic sine.</summary>
    public static double Asinh(double x) =>
        Math.CopySign(LaneMath.Log1p(Math.Abs(x) + x * x / (1 + Math.Sqrt(1 + x * x))), x);

    /// <summary>Returns the coordinate of a value, which is first moved into the bounds.</summary>
    public double ToCoordinate(double value) => Asinh(Math.Clamp(value, Low, High) / Scale);

    /// <summary>Returns the value of a coordinate. At or beyond a bound, it is exactly that bound.</summary>
    public double ToValue(double coordinate)
    {
        if (coordinate <= LowCoordinate)
        {
            return Low;
        }

        var sinh = (LaneMath.Expm1(coordinate) - LaneMath.Expm1(-coordinate)) / 2;
        return coordinate >= HighCoordinate ? High : Math.Clamp(Scale * sinh, Low, High);
    }

    /// <summary>Returns the derivative of the value with respect to the coordinate.</summary>
    public double GetSlope(double value) => Math.Sqrt(Scale * Scale + value * value);

    /// <summary>Returns the parameter with bounds that also respect those of the component.</summary>
    public ModelParameter Within(ParameterInfo bounds) => this with
    {
        Low = Math.Clamp(Low, bounds.Low, bounds.High),
        High = Math.Clamp(High, bounds.Low, bounds.High),
    };
}
