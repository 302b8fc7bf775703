using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The range over which a form slides an input, in the unit in which its value is written.</summary>
/// <param name="Min">The smallest number.</param>
/// <param name="Max">The largest number.</param>
/// <param name="Step">The distance between two numbers, which is a power of ten.</param>
/// <param name="Suffix">The text after the number, such as "M USD".</param>
public sealed partial record InputSlider(decimal Min, decimal Max, decimal Step, string Suffix)
{
    /// <summary>The multiple of the stated value up to which a slider reaches.</summary>
    private const double Reach = 3;

    private const int MinSteps = 50;
    private const double Unbounded = 1e11;

    /// <summary>Creates the slider of a limit.</summary>
    internal static InputSlider? ForLimit(string text, double value) =>
        Create(text, value, Math.Min(0, Reach * value), Math.Max(0, Reach * value), isInteger: false);

    /// <summary>Creates a slider within the bounds of a parameter that also reaches the largest swept value.</summary>
    internal static InputSlider? ForParameter(string text, double value, ParameterInfo parameter, double swept = 0)
    {
        var reach = Math.Max(Reach * Math.Abs(value), double.IsFinite(swept) ? swept : 0);

        // A parameter of a formula declares no bounds, and a positive one is usually an amount.
        var low = value > 0 && parameter.Low < -Unbounded ? 0 : Math.Max(parameter.Low, -reach);
        return Create(text, value, low, Math.Min(parameter.High, reach), parameter.IsInteger);
    }

    /// <summary>Returns null for a value that gives no scale, such as 0, "none" or a choice.</summary>
    private static InputSlider? Create(string text, double value, double low, double high, bool isInteger)
    {
        var match = NumberAndSuffix().Match(text);
        if (!match.Success)
        {
            return null;
        }

        var scale = double.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) / value;
        if ((high - low) * scale is not (> 1e-9 and < 1e15))
        {
            return null;
        }

        var min = (decimal)(low * scale);
        var max = (decimal)(high * scale);
        var step = 1e15m;
        while (step * MinSteps > max - min && !(isInteger && step == 1))
        {
            step /= 10;
        }

        return new(Math.Ceiling(min / step) * step, Math.Floor(max / step) * step, step, match.Groups["suffix"].Value);
    }

    [GeneratedRegex(@"^(?<number>[+-]?[0-9]+(\.[0-9]+)?)(?<suffix>[^0-9]*)$")]
    private static partial Regex NumberAndSuffix();
}
