using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>
/// The binomial series for (1 + z)^a with small z and a fixed exponent. It is cheaper than a general power function,
/// which matters because <c>FeeMarket</c> evaluates it for every block of a chain.
/// </summary>
/// <remarks>
/// <para>
/// The series has 16 terms. For |z| at most 1/8 and a from -2 to 0, the relative error is below 1e-13. The first
/// omitted term is at most 17 * 8^-16, and all later terms together add an eighth of that.
/// </para>
/// </remarks>
internal static class PowerSeries
{
    private const int Terms = 16;

    /// <summary>Computes the coefficients of the series, starting with the constant term.</summary>
    /// <param name="exponent">The exponent a.</param>
    public static double[] ComputeCoefficients(double exponent)
    {
        var coefficients = new double[Terms];
        coefficients[0] = 1;
        for (var k = 1; k < Terms; k++)
        {
            coefficients[k] = coefficients[k - 1] * (exponent - k + 1) / k;
        }

        return coefficients;
    }

    /// <summary>
    /// Evaluates (1 + z)^a for |z| at most 1/8, using the coefficients from <see cref="ComputeCoefficients"/>. Estrin's
    /// scheme shortens the chain of dependent operations.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Evaluate(double[] coefficients, Vec z)
    {
        var c = coefficients.AsSpan(0, Terms);
        var z2 = z * z;
        var z4 = z2 * z2;
        var z8 = z4 * z4;
        var terms0To3 = Vec.Fma(Vec.Fma(c[3], z, c[2]), z2, Vec.Fma(c[1], z, c[0]));
        var terms4To7 = Vec.Fma(Vec.Fma(c[7], z, c[6]), z2, Vec.Fma(c[5], z, c[4]));
        var terms8To11 = Vec.Fma(Vec.Fma(c[11], z, c[10]), z2, Vec.Fma(c[9], z, c[8]));
        var terms12To15 = Vec.Fma(Vec.Fma(c[15], z, c[14]), z2, Vec.Fma(c[13], z, c[12]));
        var low = Vec.Fma(terms4To7, z4, terms0To3);
        var high = Vec.Fma(terms12To15, z4, terms8To11);
        return Vec.Fma(high, z8, low);
    }
}
