using System.Globalization;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

/// <summary>
/// Compares LaneMath with values that Numerics/Data/generate.py computed at 60 digits with the Python library mpmath.
/// </summary>
/// <remarks>
/// A row of data holds the arguments, the exact result rounded to a double, and the remainder of that rounding.
/// </remarks>
public class LaneMathAccuracyTests
{
    [Fact]
    public void Exp_is_within_1_1_units_in_the_last_place() => Check("exp", 1.1, LaneMath.Exp);

    [Fact]
    public void Expm1_is_within_1_5_units_in_the_last_place() => Check("expm1", 1.5, LaneMath.Expm1);

    [Fact]
    public void Log_is_within_1_unit_in_the_last_place() => Check("log", 1, LaneMath.Log);

    [Fact]
    public void Log1p_is_within_1_unit_in_the_last_place() => Check("log1p", 1, LaneMath.Log1p);

    [Fact]
    public void Pow_is_within_1_5_units_in_the_last_place() => Check("pow", 1.5, unary: null, LaneMath.Pow);

    [Fact]
    public void Sin_is_within_1_unit_in_the_last_place() => Check("sin", 1, Trigonometry.Sin);

    [Fact]
    public void Cos_is_within_1_unit_in_the_last_place() => Check("cos", 1, Trigonometry.Cos);

    [Fact]
    public void NormalCdf_is_within_1_5_units_in_the_last_place() => Check("normalCdf", 1.5, Gaussian.Cdf);

    [Fact]
    public void NormalInverse_has_a_relative_error_below_1e_15()
    {
        foreach (var row in Rows("normalInverse"))
        {
            var actual = Gaussian.Inverse(row[0]);
            var error = Math.Abs((actual - row[1] - row[2]) / row[1]);
            Assert.True(actual == row[1] || error <= 1e-15,
                $"NormalInverse({row[0]:R}): expected {row[1]:R}, actual {actual:R}, relative error {error:E2}");
        }
    }

    private static void Check(
        string name, double maxUlp, Func<double, double>? unary, Func<double, double, double>? binary = null)
    {
        var worst = (Ulp: 0.0, Text: "");
        foreach (var row in Rows(name))
        {
            var actual = unary is null ? binary!(row[0], row[1]) : unary(row[0]);
            var ulp = UlpError(actual, row[^2], row[^1]);
            if (!(ulp <= worst.Ulp))
            {
                var arguments = string.Join(", ", row[..^2].Select(x => x.ToString("R", CultureInfo.InvariantCulture)));
                worst = (ulp, $"{name}({arguments}): expected {row[^2]:R}, actual {actual:R}, error {ulp:F3} ulp");
            }
        }

        Assert.True(worst.Ulp <= maxUlp, $"{worst.Text}, allowed {maxUlp}");
    }

    /// <summary>
    /// Returns |actual - (high + low)| in units in the last place of high. An unexpected NaN or infinity gives an
    /// infinite error.
    /// </summary>
    private static double UlpError(double actual, double high, double low)
    {
        if (!double.IsFinite(actual) || !double.IsFinite(high))
        {
            return actual.Equals(high) ? 0 : double.PositiveInfinity;
        }

        var ulp = Math.BitIncrement(Math.Abs(high)) - Math.Abs(high);
        return Math.Abs((actual - high) / ulp - low / ulp);
    }

    private static IEnumerable<double[]> Rows(string name)
    {
        var lines = File.ReadAllLines(
            Path.Combine(AppContext.BaseDirectory, "Kernel", "Numerics", "Data", name + ".txt"));
        Assert.True(lines.Length >= 500, $"{name}: only {lines.Length} reference points");
        return lines.Select(line => line.Split(' ')
            .Select(word => BitConverter.UInt64BitsToDouble(ulong.Parse(word, NumberStyles.HexNumber)))
            .ToArray());
    }
}
