using System.Numerics;
using System.Runtime.CompilerServices;
using static System.Numerics.Vector;
using Doubles = System.Numerics.Vector<double>;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>Vectorised sine and cosine.</summary>
public static class Trigonometry
{
    /// <summary>
    /// Largest |x| that <see cref="Sin(Vec)"/> and <see cref="Cos(Vec)"/> accept. They return NaN beyond it.
    /// </summary>
    public const double MaxAngle = 1e9;

    /// <summary>
    /// Returns the sine of x in radians, with an error below one unit in the last place (ulp) for |x| up to
    /// <see cref="MaxAngle"/>.
    /// </summary>
    /// <remarks>
    /// The kernels follow fdlibm k_sin.c and k_cos.c. The argument reduction splits pi/2 into three parts of 53 bits.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Sin(Vec x)
    {
        var quadrant = Reduce(x.Value, out var r, out var rest);
        var y = SinInQuadrant(quadrant, r, rest);
        y = ConditionalSelect(Vector.Equals<double>(x.Value, Doubles.Zero), x.Value, y);
        return Vec.Select(Vec.Abs(x) <= MaxAngle, y, double.NaN);
    }

    /// <inheritdoc cref="Sin(Vec)"/>
    public static double Sin(double x) => Sin(new Vec(x))[0];

    /// <summary>
    /// Returns the cosine of x in radians, with an error below 1 ulp for |x| up to <see cref="MaxAngle"/>.
    /// </summary>
    /// <inheritdoc cref="Sin(Vec)" path="/remarks"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Cos(Vec x)
    {
        var quadrant = Reduce(x.Value, out var r, out var rest) + Vector<long>.One;
        var y = SinInQuadrant(quadrant, r, rest);
        return Vec.Select(Vec.Abs(x) <= MaxAngle, y, double.NaN);
    }

    /// <inheritdoc cref="Cos(Vec)"/>
    public static double Cos(double x) => Cos(new Vec(x))[0];

    /// <summary>
    /// Reduces x to k * pi/2 + r + rest, with an integer k, |r| at most pi/4 and the rounding error of r in rest.
    /// Returns k in the low bits.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<long> Reduce(Doubles x, out Doubles r, out Doubles rest)
    {
        const double HalfPiHigh = 1.5707963267948966;
        const double HalfPiMiddle = 6.123233995736766e-17;
        const double HalfPiLow = -1.4973849048591698e-33;
        const double TwoOverPi = 0.6366197723675814;
        var shifted = FusedMultiplyAdd(x, Create(TwoOverPi), Create(LaneMath.RoundingShift));
        var k = shifted - Create(LaneMath.RoundingShift);

        // The first step is exact. The second keeps both its own rounding error and that of its product.
        var first = FusedMultiplyAdd(k, Create(-HalfPiHigh), x);
        var product = k * HalfPiMiddle;
        var productRest = FusedMultiplyAdd(k, Create(HalfPiMiddle), -product);
        r = first - product;
        var roundedAddend = r - first;
        var roundingError = first - (r - roundedAddend) - (product + roundedAddend);
        rest = FusedMultiplyAdd(k, Create(-HalfPiLow), roundingError - productRest);
        return shifted.As<double, long>();
    }

    /// <summary>Returns sin(r + rest + quadrant * pi/2) for |r| at most pi/4.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles SinInQuadrant(Vector<long> quadrant, Doubles r, Doubles rest)
    {
        var z = r * r;
        var sineTail = FusedMultiplyAdd(Create(1.58969099521155010221e-10), z, Create(-2.50507602534068634195e-08));
        sineTail = FusedMultiplyAdd(sineTail, z, Create(2.75573137070700676789e-06));
        sineTail = FusedMultiplyAdd(sineTail, z, Create(-1.98412698298579493134e-04));
        sineTail = FusedMultiplyAdd(sineTail, z, Create(8.33333333332248946124e-03));
        var cube = z * r;
        var correction = FusedMultiplyAdd(z, FusedMultiplyAdd(rest, Create(-0.5), cube * sineTail), rest);
        var sine = r + FusedMultiplyAdd(cube, Create(-1.66666666666666324348e-01), correction);

        var cosineTail = FusedMultiplyAdd(Create(-1.13596475577881948265e-11), z, Create(2.08757232129817482790e-09));
        cosineTail = FusedMultiplyAdd(cosineTail, z, Create(-2.75573143513906633035e-07));
        cosineTail = FusedMultiplyAdd(cosineTail, z, Create(2.48015872894767294178e-05));
        cosineTail = FusedMultiplyAdd(cosineTail, z, Create(-1.38888888888741095749e-03));
        cosineTail = FusedMultiplyAdd(cosineTail, z, Create(4.16666666666666019037e-02));
        var half = z * 0.5;
        var leading = Create(1.0) - half;
        var cosine = leading + (Create(1.0) - leading - half + FusedMultiplyAdd(z * z, cosineTail, -(r * rest)));

        var odd = Vector.Equals(quadrant & Vector<long>.One, Vector<long>.One).As<long, double>();
        var y = ConditionalSelect(odd, cosine, sine);

        // Bit 1 of the quadrant is the sign.
        var sign = (quadrant & Create(2L)) << 62;
        return (y.As<double, long>() ^ sign).As<long, double>();
    }
}
