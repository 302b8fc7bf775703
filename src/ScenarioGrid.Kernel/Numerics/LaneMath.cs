using System.Numerics;
using System.Runtime.CompilerServices;
using static System.Numerics.Vector;
using Doubles = System.Numerics.Vector<double>;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>Vectorised elementary functions whose results are bit-for-bit reproducible on every processor.</summary>
/// <remarks>
/// <para>
/// The functions use only + - * / sqrt, fused multiply-add and integer bit operations. Paths are independent, so a
/// branch that is taken because of one path never changes the value of another. The scalar overloads return exactly the
/// same bits as the vector overloads.
/// </para>
/// <para>
/// Errors are given in units in the last place (ulp) of the exact result. A NaN argument returns a NaN whose sign and
/// payload are unspecified. Results below 2^-1022 underflow gradually, as IEEE 754 specifies.
/// </para>
/// <para>
/// The inner routines use the hardware vector type directly. The JIT compiler limits how many calls it inlines into one
/// method. Every operator of <see cref="Vec"/> counts towards that limit, but hardware vector operators do not.
/// </para>
/// <para>
/// A name that ends in "Rest" is the remainder that was lost when the value of the same name was rounded. A method that
/// ends in "Edge" handles the edge cases, such as infinite, NaN and very small arguments.
/// </para>
/// <para>
/// Sources: the argument reductions follow Cody and Waite, "Software Manual for the Elementary Functions" (1980), with
/// fused multiply-adds. The logarithm kernel follows fdlibm e_log.c (Sun Microsystems, 1993). The other polynomials are
/// weighted Chebyshev fits, computed for this library in 50-digit arithmetic.
/// </para>
/// </remarks>
public static class LaneMath
{
    /// <summary>
    /// The constant 1.5 * 2^52. Adding it to a number leaves the nearest integer in the low bits of the sum.
    /// </summary>
    internal const double RoundingShift = 6755399441055744.0;

    private const double MinNormal = 2.2250738585072014e-308;
    private const double TwoTo54 = 18014398509481984.0;
    private const double Log2E = 1.4426950408889634;

    /// <summary>
    /// Rounded ln 2, for argument reductions in which a fused multiply-add makes the first step exact.
    /// </summary>
    private const double Ln2 = 0.6931471805599453;

    /// <summary>Difference between ln 2 and <see cref="Ln2"/>.</summary>
    private const double Ln2Rest = 2.3190468138462996e-17;

    /// <summary>ln 2 with 32 trailing zero bits, so that its product with an exponent is exact.</summary>
    private const double Ln2Short = 6.93147180369123816490e-01;

    /// <summary>Difference between ln 2 and <see cref="Ln2Short"/>.</summary>
    private const double Ln2ShortRest = 1.9082149292705877e-10;

    /// <summary>Smallest argument for the fast branch of the exponential. Smaller ones use exact scaling.</summary>
    private const double MinFastExp = -708;

    /// <summary>Largest argument for the fast branch of the exponential. Larger ones use exact scaling.</summary>
    private const double MaxFastExp = 709;

    /// <summary>
    /// Returns e^x. The error is below 0.9 ulp, or 1.1 ulp for subnormal results. The result overflows to infinity
    /// above 709.78 and underflows gradually below -708.39.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Exp(Vec x)
    {
        var inRange = GreaterThanOrEqual<double>(x.Value, Create(MinFastExp))
            & LessThanOrEqual<double>(x.Value, Create(MaxFastExp));
        if (All(inRange))
        {
            var n = ExpReduced(x.Value, out var reduced);
            return new Vec(AddExponent(reduced, n));
        }

        return ExpEdge(x);
    }

    /// <inheritdoc cref="Exp(Vec)"/>
    public static double Exp(double x) => Exp(new Vec(x))[0];

    /// <summary>
    /// Returns ln x with an error below 1 ulp. The result is negative infinity for 0 and NaN for negative x.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Log(Vec x) => All(IsNormal(x.Value)) ? new Vec(LogOfNormalNumber(x.Value)) : LogEdge(x);

    /// <inheritdoc cref="Log(Vec)"/>
    public static double Log(double x) => Log(new Vec(x))[0];

    /// <summary>
    /// Returns ln(1 + x) with an error below 1 ulp, even near 0. The result is negative infinity for -1 and NaN below
    /// -1.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Log1p(Vec x)
    {
        var v = x.Value;
        var u = v + Create(1.0);

        // Knuth's two-sum gives the exact rounding error of u, which is added as a relative correction.
        var roundedAddend = u - Create(1.0);
        var rest = Create(1.0) - (u - roundedAddend) + (v - roundedAddend);
        var exponent = SplitExponent(u, out var m);
        var y = LogParts(exponent, m - Create(1.0), FusedMultiplyAdd(exponent, Create(Ln2ShortRest), rest / u));
        y = ConditionalSelect(Vector.Equals<double>(v, Doubles.Zero), v, y);
        var inRange = GreaterThan<double>(v, Create(-1.0)) & LessThanOrEqual<double>(v, Create(double.MaxValue));
        return All(inRange) ? new Vec(y) : Log1pEdge(x, new Mask(inRange), new Vec(y));
    }

    /// <inheritdoc cref="Log1p(Vec)"/>
    public static double Log1p(double x) => Log1p(new Vec(x))[0];

    /// <summary>Returns e^x - 1 with an error below 1.5 ulp for all x, even near 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Expm1(Vec x)
    {
        var v = x.Value;
        var inRange = GreaterThanOrEqual<double>(v, Create(-50.0)) & LessThanOrEqual<double>(v, Create(50.0));
        var clipped = inRange & v;
        var n = FusedMultiplyAdd(clipped, Create(Log2E), Create(RoundingShift)) - Create(RoundingShift);
        var r = FusedMultiplyAdd(n, Create(-Ln2), clipped);
        var rest = n * -Ln2Rest;
        var sum = r + rest;
        var tail = FusedMultiplyAdd(sum * sum, ExpTail(sum), rest);

        // Compute 2^n (r + tail) + (2^n - 1), keeping the rounding error of the sum of the two larger terms.
        var power = PowerOfTwo(n);
        var a = power * r;
        var b = power - Create(1.0);
        var high = a + b;
        var roundedAddend = high - a;
        var low = a - (high - roundedAddend) + (b - roundedAddend);
        var y = high + FusedMultiplyAdd(power, tail, low);
        y = ConditionalSelect(LessThan<double>(Abs(v), Create(1e-17)), v, y);
        return All(inRange) ? new Vec(y) : Expm1Edge(x, new Mask(inRange), new Vec(y));
    }

    /// <inheritdoc cref="Expm1(Vec)"/>
    public static double Expm1(double x) => Expm1(new Vec(x))[0];

    /// <summary>
    /// Reduces x to n * ln(2) + r, with an integer n and |r| at most ln(2)/2. Returns n plus
    /// <see cref="RoundingShift"/>, and sets <paramref name="reduced"/> to e^r.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles ExpReduced(Doubles x, out Doubles reduced)
    {
        var shifted = FusedMultiplyAdd(x, Create(Log2E), Create(RoundingShift));
        var n = shifted - Create(RoundingShift);
        var r = FusedMultiplyAdd(n, Create(-Ln2Rest), FusedMultiplyAdd(n, Create(-Ln2), x));
        reduced = FusedMultiplyAdd(r * r, ExpTail(r), r) + Create(1.0);
        return shifted;
    }

    /// <summary>
    /// Approximates (e^r - 1 - r) / r^2 for |r| at most ln(2)/2. The error of the fit is 1.3e-17 relative to e^r.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles ExpTail(Doubles r)
    {
        var z = r * r;
        var even = FusedMultiplyAdd(Create(2.7631140150201755e-07), z, Create(2.4801490307638598e-05));
        even = FusedMultiplyAdd(even, z, Create(0.0013888888946713305));
        even = FusedMultiplyAdd(even, z, Create(0.0416666666665162));
        even = FusedMultiplyAdd(even, z, Create(0.5000000000000012));
        var odd = FusedMultiplyAdd(Create(2.5024639266311035e-08), z, Create(2.7557507361975543e-06));
        odd = FusedMultiplyAdd(odd, z, Create(0.00019841269596971038));
        odd = FusedMultiplyAdd(odd, z, Create(0.008333333333451529));
        odd = FusedMultiplyAdd(odd, z, Create(0.16666666666666483));
        return FusedMultiplyAdd(odd, r, even);
    }

    /// <summary>
    /// Returns y * 2^n, which must be a normal number. The exponent is passed as n + <see cref="RoundingShift"/>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Doubles AddExponent(Doubles y, Doubles shifted) =>
        (y.As<double, long>() + (shifted.As<double, long>() << 52)).As<long, double>();

    /// <summary>Returns 2^n for an integer n from -1022 to 1023.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles PowerOfTwo(Doubles n) => AddExponent(Create(1.0), n + Create(RoundingShift));

    /// <summary>Returns y * 2^n with a single rounding, for y near 1 and an integer n from -2044 to 2046.</summary>
    internal static Doubles Scale(Doubles y, Doubles n)
    {
        var half = Floor(n * 0.5);
        return y * PowerOfTwo(half) * PowerOfTwo(n - half);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec ExpEdge(Vec x)
    {
        var n = ExpReduced(Vec.Clamp(x, -746.0, 710.0).Value, out var reduced) - Create(RoundingShift);
        return Vec.Select(Vec.Equal(x, x), Scale(reduced, n), x);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec Expm1Edge(Vec x, Mask inRange, Vec y)
    {
        // Above 50, subtracting 1 changes e^x by less than half an ulp. Below -50, e^x is less than half an ulp of -1.
        return Vec.Select(inRange, y, Vec.Select(x < -50.0, -1.0, Exp(x)));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec Log1pEdge(Vec x, Mask inRange, Vec y)
    {
        var edge = Vec.Select(Vec.Equal(x, -1.0), double.NegativeInfinity, double.NaN);
        return Vec.Select(inRange, y, Vec.Select(Vec.Equal(x, double.PositiveInfinity), x, edge));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static bool All(Doubles mask) => mask.As<double, long>() == Vector<long>.AllBitsSet;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles IsNormal(Doubles x) =>
        GreaterThanOrEqual<double>(x, Create(MinNormal)) & LessThanOrEqual<double>(x, Create(double.MaxValue));

    /// <summary>Returns ln x for a positive x that is a normal floating-point number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Doubles LogOfNormalNumber(Doubles x)
    {
        var exponent = SplitExponent(x, out var m);
        return LogParts(exponent, m - Create(1.0), exponent * Ln2ShortRest);
    }

    /// <summary>
    /// Splits a positive normal x into 2^exponent * m with m in [sqrt(1/2), sqrt(2)), and returns the exponent.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles SplitExponent(Doubles x, out Doubles m)
    {
        const long RootHalf = 0x3FE6A09E667F3BCD;
        const long One = 0x3FF0000000000000;
        const long Fraction = 0x000FFFFFFFFFFFFF;
        var bits = x.As<double, long>() + Create(One - RootHalf);
        m = ((bits & Create(Fraction)) + Create(RootHalf)).As<long, double>();

        // Placing the biased exponent in the low bits of 2^52 gives the number 2^52 + exponent + 1023.
        var shifted = ((bits >>> 52) | Create(0x4330000000000000L)).As<long, double>();
        return shifted - Create(4503599627370496.0 + 1023);
    }

    /// <summary>
    /// Returns exponent * ln(2) + ln(1 + f) + rest, where rest includes the low part of the first term.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles LogParts(Doubles exponent, Doubles f, Doubles rest)
    {
        // ln(1 + f) = f - h + s * (h + R), with s = f / (2 + f), h = f^2 / 2 and R a polynomial in s^2.
        var s = f / (f + Create(2.0));
        var z = s * s;
        var w = z * z;
        var odd = FusedMultiplyAdd(Create(1.531383769920937332e-01), w, Create(2.222219843214978396e-01));
        odd = FusedMultiplyAdd(odd, w, Create(3.999999999940941908e-01));
        var even = FusedMultiplyAdd(Create(1.479819860511658591e-01), w, Create(1.818357216161805012e-01));
        even = FusedMultiplyAdd(even, w, Create(2.857142874366239149e-01));
        even = FusedMultiplyAdd(even, w, Create(6.666666666666735130e-01));
        var h = f * 0.5 * f;
        var tail = FusedMultiplyAdd(odd, w, FusedMultiplyAdd(even, z, h));
        return FusedMultiplyAdd(exponent, Create(Ln2Short), f - (h - FusedMultiplyAdd(s, tail, rest)));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec LogEdge(Vec x)
    {
        var small = x < MinNormal;
        var exponent = SplitExponent(Vec.Select(small, x * TwoTo54, x).Value, out var m);
        exponent -= Vec.Where(small, 54.0).Value;
        Vec y = LogParts(exponent, m - Create(1.0), exponent * Ln2ShortRest);
        y = Vec.Select(Vec.Equal(x, 0.0), double.NegativeInfinity, y);
        var positive = Vec.Select(Vec.Equal(x, double.PositiveInfinity), x, y);
        return Vec.Select(x >= 0.0, positive, double.NaN);
    }

    /// <summary>
    /// Returns x^y for non-negative x. The error is below 1.5 ulp, even for very large or very small results.
    /// </summary>
    /// <remarks>
    /// Following IEEE 754-2019 section 9.2.1, x^0 and 1^y are 1. 0^y is 0 for y &gt; 0 and infinite for y &lt; 0. In
    /// all other cases a negative x or a NaN argument returns NaN. Negative zero counts as 0. The method is not
    /// inlined, because it would use up the limit of callers that rarely reach it.
    /// </remarks>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static Vec Pow(Vec x, Vec y)
    {
        var exponent = SplitExponent(x.Value, out var m);
        var log = LogPair(exponent, m, out var logRest);
        var product = y.Value * log;
        var rest = FusedMultiplyAdd(y.Value, log, -product) + y.Value * logRest;
        if (All(IsNormal(x.Value) & LessThanOrEqual<double>(Abs(product), Create(708.0))))
        {
            var n = ExpPairReduced(product, rest, out var expm1);
            return new Vec(AddExponent(Create(1.0) + expm1, n));
        }

        return PowEdge(x, y);
    }

    /// <inheritdoc cref="Pow(Vec, Vec)"/>
    public static double Pow(double x, double y) => Pow(new Vec(x), new Vec(y))[0];

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec PowEdge(Vec x, Vec y)
    {
        var small = x < MinNormal;
        var exponent = SplitExponent(Vec.Select(small, x * TwoTo54, x).Value, out var m) - Vec.Where(small, 54.0).Value;
        var log = LogPair(exponent, m, out var logRest);
        var product = y * log;
        var rest = Vec.Fma(y, log, -product) + y * logRest;

        // Beyond these limits the result is 0 or infinite, and the remainder of the product may be NaN.
        var inside = Vec.Abs(product) <= 746.0;
        product = Vec.Select(inside, product, Vec.Select(product > 0.0, 710.0, -746.0));
        rest = Vec.Where(inside, rest);
        var n = ExpPairReduced(product.Value, rest.Value, out var expm1) - Create(RoundingShift);
        Vec power = Scale(Create(1.0) + expm1, n);

        var zeroOrInfinite = Vec.Equal(x, 0.0) | Vec.Equal(x, double.PositiveInfinity);
        var grows = (Vec.Equal(x, 0.0) & (y < 0.0)) | (Vec.Equal(x, double.PositiveInfinity) & (y > 0.0));
        power = Vec.Select(zeroOrInfinite, Vec.Select(grows, double.PositiveInfinity, 0.0), power);
        power = Vec.Select((x >= 0.0) & Vec.Equal(y, y), power, double.NaN);
        return Vec.Select(Vec.Equal(y, 0.0) | Vec.Equal(x, 1.0), 1.0, power);
    }

    /// <summary>
    /// Returns exponent * ln(2) + ln(m) as an unevaluated sum of two doubles, with a relative error of 2^-67.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles LogPair(Doubles exponent, Doubles m, out Doubles rest)
    {
        // ln(m) = 2 * s * (1 + s^2 * (1/3 + s^2 * AtanhTail(s^2))), where s = (m - 1) / (m + 1).
        var f = m - Create(1.0);
        var d = m + Create(1.0);
        var dRest = m - (d - Create(1.0));
        var s = f / d;
        var sRest = FusedMultiplyAdd(-s, dRest, FusedMultiplyAdd(-s, d, f)) / d;
        var z = s * s;
        var zRest = FusedMultiplyAdd(s + s, sRest, FusedMultiplyAdd(s, s, -z));

        var q = AtanhTail(z);
        var zq = z * q;
        var zqRest = FusedMultiplyAdd(zRest, q, FusedMultiplyAdd(z, q, -zq));
        var t = zq + Create(0.3333333333333333);
        var tRest = Create(0.3333333333333333) - t + zq + (zqRest + Create(1.850371707708594e-17));

        var u = z * t;
        var uRest = FusedMultiplyAdd(z, tRest, FusedMultiplyAdd(zRest, t, FusedMultiplyAdd(z, t, -u)));
        var v = s * u;
        var vRest = FusedMultiplyAdd(s, uRest, FusedMultiplyAdd(sRest, u, FusedMultiplyAdd(s, u, -v)));
        var log = s + v;
        var logRest = s - log + v + (sRest + vRest);
        log += log;
        logRest += logRest;

        // The exponent term is exact. Unless it is 0, it is larger in magnitude than ln m.
        var large = exponent * Ln2Short;
        var sum = large + log;
        rest = large - sum + log + FusedMultiplyAdd(exponent, Create(Ln2ShortRest), logRest);
        return sum;
    }

    /// <summary>
    /// Approximates (atanh(s)/s - 1 - z/3) / z^2 for z = s^2 at most 0.0295. The error of the fit is 4.6e-18.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles AtanhTail(Doubles z)
    {
        var w = z * z;
        var even = FusedMultiplyAdd(Create(0.05853097844940682), w, Create(0.07692297467298959));
        even = FusedMultiplyAdd(even, w, Create(0.11111111110827367));
        even = FusedMultiplyAdd(even, w, Create(0.2));
        var odd = FusedMultiplyAdd(Create(0.058618018114527055), w, Create(0.06667403106050301));
        odd = FusedMultiplyAdd(odd, w, Create(0.0909090916782708));
        odd = FusedMultiplyAdd(odd, w, Create(0.14285714285714685));
        return FusedMultiplyAdd(odd, z, even);
    }

    /// <summary>
    /// Reduces the argument x + rest as <see cref="ExpReduced"/> does, and sets <paramref name="expm1"/> to e^r - 1.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Doubles ExpPairReduced(Doubles x, Doubles rest, out Doubles expm1)
    {
        var shifted = FusedMultiplyAdd(x, Create(Log2E), Create(RoundingShift));
        var n = shifted - Create(RoundingShift);
        var r = FusedMultiplyAdd(n, Create(-Ln2), x);
        var low = FusedMultiplyAdd(n, Create(-Ln2Rest), rest);
        var sum = r + low;
        expm1 = r + FusedMultiplyAdd(sum * sum, ExpTail(sum), low);
        return shifted;
    }
}
