using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The bounds of parameters as text. A campaign file may contain every bound as it is printed.</summary>
public static class ParameterBound
{
    /// <summary>Formats the lower or upper bound of a parameter as a text that the parameter accepts.</summary>
    /// <param name="parameter">The parameter, which must have a unit.</param>
    /// <param name="bound">The bound. It is rounded towards the other bound if necessary.</param>
    /// <param name="preferred">A text of the bound to use if it is accepted.</param>
    public static string Format(ParameterInfo parameter, double bound, string? preferred = null)
    {
        // Ten such steps change the fourth significant digit.
        const double RelativeStep = 1e-4;
        const int Steps = 10;

        ArgumentNullException.ThrowIfNull(parameter);
        var unit = parameter.Unit!;
        var step = (bound < parameter.High ? RelativeStep : -RelativeStep) * Math.Abs(bound);
        var rounded = Enumerable.Range(0, Steps + 1).Select(count => QuantityFormat.Text(bound + count * step, unit));
        var texts = preferred is null ? rounded : rounded.Prepend(preferred);
        return texts.FirstOrDefault(text => IsAccepted(parameter, text)) ?? QuantityFormat.Exact(bound, unit);
    }

    /// <summary>
    /// Returns the bound that a value exceeds only by the rounding error of its unit, as 99.9 % exceeds 0.999. Returns
    /// any other value unchanged.
    /// </summary>
    internal static double Snap(ParameterInfo parameter, double value)
    {
        const double RoundingError = 1e-15;
        var nearest = Math.Clamp(value, parameter.Low, parameter.High);
        return Math.Abs(value - nearest) <= RoundingError * Math.Abs(nearest) ? nearest : value;
    }

    private static bool IsAccepted(ParameterInfo parameter, string text)
    {
        var unit = parameter.Unit!;
        var parsed = QuantityText.Parse(parameter.Name, text, [.. unit.Suffixes.Select(suffix => suffix.Suffix)]);
        var quantity = parsed.Value;
        var factor = quantity.Unit is "" && unit.AllowsNoSuffix
            ? 1
            : unit.Suffixes.FirstOrDefault(suffix => suffix.Suffix == quantity.Unit).Factor;
        if (parsed.Error is not null || factor == 0)
        {
            return false;
        }

        var value = Snap(parameter, quantity.ConvertBy(factor));
        return value >= parameter.Low && value <= parameter.High;
    }
}
