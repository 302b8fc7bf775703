using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.StressMaps;

/// <summary>The levels of an axis of a stress map. They are round numbers, apart from the stated one.</summary>
/// <remarks>The stated level is among the first five. Most levels are harsher if the limits hold, else milder.
/// </remarks>
internal static class Ladder
{
    /// <summary>The share from which a shock cannot grow fivefold.</summary>
    private const double LargeShare = 0.15;

    /// <summary>The share below which a shock needs the widest steps to become severe.</summary>
    private const double SmallShare = 0.05;

    /// <summary>The share beyond which levels are compounded, so that they stay below 100 %.</summary>
    private const double MaxLinearShare = 0.95;

    private static readonly double[] Wide = [0, 1, 1.6, 2.3, 3.3, 5];
    private static readonly double[] Medium = [0, 1, 1.45, 2, 2.8, 4];
    private static readonly double[] Narrow = [1.0 / 3, 2.0 / 3, 1, 4.0 / 3, 5.0 / 3, 2];
    private static readonly double[] Milder = [0, 0.25, 0.5, 0.75, 1, 4.0 / 3];
    private static readonly double[] Mantissas = [1, 1.2, 1.5, 2, 2.5, 3, 3.5, 4, 4.5, 5, 6, 7, 8, 9, 10];
    private static readonly double[] TimeUnits = [86_400, 3600, 60, 1];

    /// <summary>Returns the sizes of a shock.</summary>
    public static double[] ForSize(SizeScale scale, ParameterInfo parameter, double stated, bool holds)
    {
        var isLoss = scale == SizeScale.ShareLost || (scale == SizeScale.RelativeChange && stated < 0);
        var share = parameter.Unit == Fraction.Info ? Math.Abs(stated) : 0;
        var harsher = share switch
        {
            >= LargeShare => Narrow,
            >= SmallShare => Medium,
            _ => Wide,
        };
        var factors = holds ? harsher : Milder;
        var compounds = isLoss && factors[^1] * Math.Abs(stated) > MaxLinearShare;
        double GetLevel(double factor) => scale switch
        {
            SizeScale.Multiple when stated >= 1 => Round(1 + factor * (stated - 1), parameter),
            SizeScale.Multiple => Round(ScenarioInputs.ApplySeverity(scale, stated, factor), parameter),
            _ when compounds => RoundShare(ScenarioInputs.ApplySeverity(scale, stated, factor)),
            _ => Round(factor * stated, parameter),
        };

        return [.. factors.Select(factor => factor == 1 ? stated : GetLevel(factor))];
    }

    /// <summary>Returns the multiples of a severity.</summary>
    public static double[] ForSeverity(bool holds) =>
        holds ? [0.5, 1, 1.25, 1.5, 2, 3] : [0.1, 0.25, 0.5, 0.75, 1, 1.5];

    /// <summary>Returns the multiples of a positive input.</summary>
    public static double[] ForMultiple(AdverseDirection direction, bool holds) => (direction, holds) switch
    {
        (AdverseDirection.Higher, true) => [0.5, 1, 1.5, 2, 4, 10],
        (AdverseDirection.Higher, false) => [0.1, 0.25, 0.5, 0.75, 1, 2],
        (_, true) => [2, 1, 0.5, 0.25, 0.1, 0.05],
        _ => [10, 5, 3, 2, 1, 0.5],
    };

    /// <summary>Returns the nearest value that is round in the unit in which reports show it.</summary>
    public static double Round(double value, ParameterInfo parameter)
    {
        if (value == 0 || !double.IsFinite(value))
        {
            return value;
        }

        var size = Math.Abs(value);
        var unit = parameter.Unit?.Symbol switch
        {
            "s" => TimeUnits.FirstOrDefault(seconds => size >= seconds, 1),
            "USD/s" => 1 / TimeUnits[0],
            _ => 1,
        };
        var power = 1.0;
        while (power > size / unit)
        {
            power /= 10;
        }

        while (power * 10 <= size / unit)
        {
            power *= 10;
        }

        var mantissa = Mantissas.MinBy(candidate => Math.Abs(candidate * power - size / unit));
        var rounded = Math.CopySign(QuantityFormat.Rounded(mantissa * power, 2) * unit, value);
        return parameter.IsInteger ? Math.Round(rounded) : rounded;
    }

    private static double RoundShare(double share) => Math.Abs(share) switch
    {
        > 0.985 => Math.CopySign(0.99, share),
        > MaxLinearShare => Math.CopySign(0.98, share),
        _ => Math.Round(share * 20) / 20,
    };
}
