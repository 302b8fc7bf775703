using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>The ends of the range from which a default is drawn.</summary>
/// <remarks>
/// A <see cref="PlausibleAttribute"/> takes precedence. Otherwise the default is multiplied and divided by a factor
/// that depends on its unit, on a scale that respects the parameter's natural bounds. The factors are assumed.
/// <code>
/// duration                  value * 3
/// volatility                value * 1.5
/// sourced estimate          value * 1.5, whatever the unit
/// share between 0 and 1     odds * 2, where odds = value / (1 - value)
/// ratio of at least 1       1 + (value - 1) * 2
/// any other quantity        value * 2
/// </code>
/// No multiple exists for a choice, a switch, zero, 100 % or <c>none</c>, which switch a mechanism off. Prices are not
/// varied, because they must agree with each other and with the data. A token that is major by default is tried as
/// long-tail.
/// </remarks>
internal static class PlausibleValues
{
    private const double GeneralFactor = 2;
    private const double DurationFactor = 3;
    private const double EstimateFactor = 1.5;

    /// <summary>Returns up to two values in ascending order. They are within the bounds and differ from the default.
    /// </summary>
    public static double[] Get(ParameterInfo parameter, double value)
    {
        if (parameter.Name == WellKnownNames.Parameters.AssetClass)
        {
            return (AssetClass)value == AssetClass.Major ? [(double)AssetClass.LongTail] : [];
        }

        IEnumerable<double> candidates = parameter.Plausible is { } range
            ? [range.Low, range.High]
            : Scale(parameter, value);
        double[] values = [.. candidates.Select(candidate => Restrict(parameter, candidate)).Append(value)];
        return [.. new[] { values.Min(), values.Max() }.Where(end => !Axis.IsSame(end, value))];
    }

    /// <summary>Returns the nearest value that the parameter accepts on its own.</summary>
    public static double Restrict(ParameterInfo parameter, double value) => Math.Clamp(
        parameter.IsInteger ? Math.Round(value, MidpointRounding.AwayFromZero) : QuantityFormat.Rounded(value, 4),
        parameter.Low,
        parameter.High);

    private static double[] Scale(ParameterInfo parameter, double value)
    {
        if (parameter.Unit is not { } unit || unit == UsdPerToken.Info || value is 0 or Quantity.None
            || (unit == Fraction.Info && value == 1))
        {
            return [];
        }

        var factor = unit switch
        {
            _ when unit == Volatility.Info || parameter.Sourced is not null => EstimateFactor,
            _ when unit == Second.Info => DurationFactor,
            _ => GeneralFactor,
        };
        double Multiply(double multiple) => parameter switch
        {
            { Low: >= 0, High: <= 1 } when unit == Fraction.Info => multiple * value / (1 - value + multiple * value),
            { Low: >= 1, IsInteger: false } when unit == Number.Info => 1 + (value - 1) * multiple,
            _ => value * multiple,
        };
        return [Multiply(1 / factor), Multiply(factor)];
    }
}
