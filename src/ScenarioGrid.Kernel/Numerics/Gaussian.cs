using System.Runtime.CompilerServices;
using static System.Numerics.Vector;
using Doubles = System.Numerics.Vector<double>;

namespace ScenarioGrid.Kernel.Numerics;

/// <summary>Vectorised standard normal distribution function, its inverse and its density.</summary>
public static class Gaussian
{
    public const double DensityAtZero = 0.3989422804014327;

    /// <summary>
    /// Tail probability below which the inverse uses a tail approximation instead of the central polynomial.
    /// </summary>
    private const double TailProbability = 0.0016873338452767833;

    /// <summary>
    /// Constant term of the polynomial in <see cref="Cdf(Vec)"/>, which is 6 * R(5), rounded to a double.
    /// </summary>
    private const double MillsConstant = 0.46151582985003775;

    /// <summary>Remainder after rounding <see cref="MillsConstant"/>.</summary>
    private const double MillsConstantRest = 2.4845887367862178e-17;

    /// <summary>
    /// Returns P(Z &lt;= x) for a standard normal Z. The error is below 1.5 units in the last place for all x,
    /// including the far lower tail.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The tail probability is exp(-x^2/2) * R(|x|), where R(a) = P(Z &gt; a) * exp(a^2/2) and the square is computed
    /// exactly. On [0, 39], R(a) * (a + 1) is approximated by a polynomial in (a - 5)/(a + 5) that was fitted for this
    /// library. The result is zero below -38.6.
    /// </para>
    /// <para>
    /// Source of the transformation: Shepherd and Laframboise, "Chebyshev approximation of (1 + 2x) exp(x^2) erfc x",
    /// Mathematics of Computation 36 (1981).
    /// </para>
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Cdf(Vec x)
    {
        // NaN is replaced by 39 here, which sends it to the edge-case branch below.
        var magnitude = Abs(x.Value);
        var a = ConditionalSelect(LessThan<double>(magnitude, Create(39.0)), magnitude, Create(39.0));
        var mills = Mills(a, out var millsRest);

        // Every factor is a pair of doubles, a rounded value and its remainder (the "rest"), so that only the last
        // operation rounds.
        var square = a * a;
        var n = LaneMath.ExpPairReduced(square * -0.5, FusedMultiplyAdd(a, a, -square) * -0.5, out var expm1);
        var exponential = Create(1.0) + expm1;
        var exponentialRest = Create(1.0) - exponential + expm1;
        var rest = FusedMultiplyAdd(exponential, millsRest, exponentialRest * mills);
        var reduced = FusedMultiplyAdd(exponential, mills, rest);
        if (LaneMath.All(LessThanOrEqual<double>(a, Create(37.0))))
        {
            var tail = LaneMath.AddExponent(reduced, n);
            return new Vec(ConditionalSelect(GreaterThan<double>(x.Value, Doubles.Zero), Create(1.0) - tail, tail));
        }

        return CdfEdge(x, reduced, n - Create(LaneMath.RoundingShift));
    }

    /// <inheritdoc cref="Cdf(Vec)"/>
    public static double Cdf(double x) => Cdf(new Vec(x))[0];

    /// <summary>
    /// Returns the x with P(Z &lt;= x) = p for a standard normal Z. The relative error is below 1e-15 for 0 &lt; p &lt;
    /// 1.
    /// </summary>
    /// <remarks>
    /// <para>
    /// In the central region, where both tail probabilities exceed 0.00168 (99.7 % of uniform variates), the result is
    /// (p - 1/2) times a polynomial in -ln(4 p (1 - p)). The form follows Giles, "Approximating the erfinv function",
    /// GPU Computing Gems 2 (2011), with coefficients fitted for this library. The tails use PPND16 from Wichura,
    /// "Algorithm AS 241", Applied Statistics 37 (1988).
    /// </para>
    /// <para>The result is negative infinity for p = 0, positive infinity for p = 1 and NaN outside [0, 1].</para>
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Inverse(Vec p)
    {
        var complement = Create(1.0) - p.Value;
        var smaller = ConditionalSelect(LessThan<double>(p.Value, complement), p.Value, complement);
        var w = LaneMath.LogOfNormalNumber(smaller * 4.0 * (Create(1.0) - smaller));
        var central = (p.Value - Create(0.5)) * CentralPolynomial(Create(-2.5) - w);
        return LaneMath.All(GreaterThanOrEqual<double>(smaller, Create(TailProbability)))
            ? new Vec(central)
            : InverseTail(p, new Vec(smaller), new Vec(central));
    }

    /// <inheritdoc cref="Inverse(Vec)"/>
    public static double Inverse(double p) => Inverse(new Vec(p))[0];

    /// <summary>Returns the standard normal density at z.</summary>
    public static Vec Density(Vec z) => DensityAtZero * LaneMath.Exp(-0.5 * z * z);

    /// <summary>
    /// Returns the Mills ratio, P(Z &gt; a) divided by the density at a, for non-negative a. Arguments above 39 are
    /// treated as 39.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vec Mills(Vec a)
    {
        const double RootOfTwoPi = 2.5066282746310002;
        return new Vec(Mills(ConditionalSelect(LessThan<double>(a.Value, Create(39.0)), a.Value, Create(39.0)), out _))
            * RootOfTwoPi;
    }

    /// <summary>Returns R(a) = P(Z &gt; a) exp(a^2/2) for a in [0, 39], as an unevaluated sum of two doubles.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles Mills(Doubles a, out Doubles rest)
    {
        var b = a + Create(1.0);
        var bRest = a - (b - Create(1.0));
        var c = a + Create(5.0);
        var cRest = a - (c - Create(5.0));

        // One division yields both 1/b and 1/c, and the rounding error of each is kept. (a - 5)/c equals 1 - 10/c.
        var inverseBC = Create(1.0) / (b * c);
        var inverseB = inverseBC * c;
        var inverseBRest = FusedMultiplyAdd(-inverseB, bRest, FusedMultiplyAdd(-inverseB, b, Create(1.0)));
        var inverseC = inverseBC * b;
        var inverseCRest = FusedMultiplyAdd(-inverseC, cRest, FusedMultiplyAdd(-inverseC, c, Create(1.0)));
        var t = FusedMultiplyAdd(inverseC, Create(-10.0), Create(1.0));
        t = FusedMultiplyAdd(inverseC * -10.0, inverseCRest, t);
        var varying = MillsPolynomial(t);
        var polynomial = varying + Create(MillsConstant);
        var polynomialRest = Create(MillsConstant) - polynomial + varying + Create(MillsConstantRest);
        var mills = polynomial * inverseB;
        var low = FusedMultiplyAdd(mills, inverseBRest, polynomialRest * inverseB);
        rest = FusedMultiplyAdd(polynomial, inverseB, -mills) + low;
        return mills;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec CdfEdge(Vec x, Doubles reduced, Doubles n)
    {
        Vec tail = LaneMath.Scale(reduced, n);
        var y = Vec.Select(x > 0.0, 1.0 - tail, Vec.Where(x > -39.0, tail));
        return Vec.Select(Vec.Equal(x, x), y, x);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec InverseTail(Vec p, Vec smaller, Vec central)
    {
        var r = Vec.Sqrt(-LaneMath.Log(smaller));
        Vec tail = NearTail((r - 1.6).Value);
        if ((r > 5.0).Any)
        {
            tail = Vec.Select(r > 5.0, FarTail((r - 5.0).Value), tail);
        }

        tail = Vec.Select(Vec.Equal(smaller, 0.0), double.PositiveInfinity, tail);
        var signed = Vec.Select(p < 0.5, -tail, tail);
        return Vec.Select(smaller < TailProbability, signed, central);
    }

    /// <summary>
    /// Evaluates AS 241 with coefficients c and d, for r = sqrt(-ln p) from 1.6 to 5 and t = r - 1.6.
    /// </summary>
    private static Doubles NearTail(Doubles t)
    {
        var numerator = FusedMultiplyAdd(Create(7.74545014278341407640e-4), t, Create(2.27238449892691845833e-2));
        numerator = FusedMultiplyAdd(numerator, t, Create(2.41780725177450611770e-1));
        numerator = FusedMultiplyAdd(numerator, t, Create(1.27045825245236838258));
        numerator = FusedMultiplyAdd(numerator, t, Create(3.64784832476320460504));
        numerator = FusedMultiplyAdd(numerator, t, Create(5.76949722146069140550));
        numerator = FusedMultiplyAdd(numerator, t, Create(4.63033784615654529590));
        numerator = FusedMultiplyAdd(numerator, t, Create(1.42343711074968357734));
        var denominator = FusedMultiplyAdd(Create(1.05075007164441684324e-9), t, Create(5.47593808499534494600e-4));
        denominator = FusedMultiplyAdd(denominator, t, Create(1.51986665636164571966e-2));
        denominator = FusedMultiplyAdd(denominator, t, Create(1.48103976427480074590e-1));
        denominator = FusedMultiplyAdd(denominator, t, Create(6.89767334985100004550e-1));
        denominator = FusedMultiplyAdd(denominator, t, Create(1.67638483018380384940));
        denominator = FusedMultiplyAdd(denominator, t, Create(2.05319162663775882187));
        return numerator / FusedMultiplyAdd(denominator, t, Create(1.0));
    }

    /// <summary>Evaluates AS 241 with coefficients e and f, for r above 5 and t = r - 5.</summary>
    private static Doubles FarTail(Doubles t)
    {
        var numerator = FusedMultiplyAdd(Create(2.01033439929228813265e-7), t, Create(2.71155556874348757815e-5));
        numerator = FusedMultiplyAdd(numerator, t, Create(1.24266094738807843860e-3));
        numerator = FusedMultiplyAdd(numerator, t, Create(2.65321895265761230930e-2));
        numerator = FusedMultiplyAdd(numerator, t, Create(2.96560571828504891230e-1));
        numerator = FusedMultiplyAdd(numerator, t, Create(1.78482653991729133580));
        numerator = FusedMultiplyAdd(numerator, t, Create(5.46378491116411436990));
        numerator = FusedMultiplyAdd(numerator, t, Create(6.65790464350110377720));
        var denominator = FusedMultiplyAdd(Create(2.04426310338993978564e-15), t, Create(1.42151175831644588870e-7));
        denominator = FusedMultiplyAdd(denominator, t, Create(1.84631831751005468180e-5));
        denominator = FusedMultiplyAdd(denominator, t, Create(7.86869131145613259100e-4));
        denominator = FusedMultiplyAdd(denominator, t, Create(1.48753612908506148525e-2));
        denominator = FusedMultiplyAdd(denominator, t, Create(1.36929880922735805310e-1));
        denominator = FusedMultiplyAdd(denominator, t, Create(5.99832206555887937690e-1));
        return numerator / FusedMultiplyAdd(denominator, t, Create(1.0));
    }

    /// <summary>
    /// Approximates x / (p - 1/2) for t = -ln(4 p (1 - p)) - 2.5 in [-2.5, 2.5]. The error of the fit is 9e-17.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles CentralPolynomial(Doubles t)
    {
        var z = t * t;
        var even = FusedMultiplyAdd(Create(7.483655553132191e-18), z, Create(-2.9627599933840167e-16));
        even = FusedMultiplyAdd(even, z, Create(-8.85942991335461e-15));
        even = FusedMultiplyAdd(even, z, Create(1.5184359306429302e-12));
        even = FusedMultiplyAdd(even, z, Create(-8.79824446875388e-11));
        even = FusedMultiplyAdd(even, z, Create(2.5662623046658013e-09));
        even = FusedMultiplyAdd(even, z, Create(3.7948428597150863e-08));
        even = FusedMultiplyAdd(even, z, Create(-9.663659527266796e-06));
        even = FusedMultiplyAdd(even, z, Create(0.000617304967649532));
        even = FusedMultiplyAdd(even, z, Create(-0.011815238760329309));
        even = FusedMultiplyAdd(even, z, Create(4.24662693402934));
        var odd = FusedMultiplyAdd(Create(-6.011982039723648e-17), z, Create(5.143450299520375e-15));
        odd = FusedMultiplyAdd(odd, z, Create(-2.1358017553372134e-13));
        odd = FusedMultiplyAdd(odd, z, Create(2.569926006239316e-12));
        odd = FusedMultiplyAdd(odd, z, Create(3.383250976544427e-10));
        odd = FusedMultiplyAdd(odd, z, Create(-3.0720073295779193e-08));
        odd = FusedMultiplyAdd(odd, z, Create(1.3540394488273935e-06));
        odd = FusedMultiplyAdd(odd, z, Create(-1.4131047089635816e-05));
        odd = FusedMultiplyAdd(odd, z, Create(-0.003543193025826734));
        odd = FusedMultiplyAdd(odd, z, Create(0.697604048798108));
        return FusedMultiplyAdd(odd, t, even);
    }

    /// <summary>
    /// Approximates R(a) (a + 1) minus its value at a = 5, for t = (a - 5)/(a + 5) and a in [0, 39]. The error of the
    /// fit is 1e-17.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Doubles MillsPolynomial(Doubles t)
    {
        var z = t * t;
        var even = FusedMultiplyAdd(Create(-1.610683123000945e-10), z, Create(2.159695254315168e-10));
        even = FusedMultiplyAdd(even, z, Create(3.034645853327138e-09));
        even = FusedMultiplyAdd(even, z, Create(-2.6018054333517813e-08));
        even = FusedMultiplyAdd(even, z, Create(1.2796809336355934e-07));
        even = FusedMultiplyAdd(even, z, Create(-7.052948597607198e-08));
        even = FusedMultiplyAdd(even, z, Create(-9.895989995152606e-06));
        even = FusedMultiplyAdd(even, z, Create(0.00018233411034187356));
        even = FusedMultiplyAdd(even, z, Create(-0.001676072337946975));
        even = FusedMultiplyAdd(even, z, Create(-0.01517041540322972));
        even = FusedMultiplyAdd(even, z, Create(-0.02640104296626909));
        even = FusedMultiplyAdd(even, z, Create(0.031030368425962875));
        var odd = FusedMultiplyAdd(Create(-7.112244965276788e-10), z, Create(5.722431621160499e-09));
        odd = FusedMultiplyAdd(odd, z, Create(-3.3312430415972215e-08));
        odd = FusedMultiplyAdd(odd, z, Create(1.9874363229340696e-07));
        odd = FusedMultiplyAdd(odd, z, Create(-1.3091065417864745e-06));
        odd = FusedMultiplyAdd(odd, z, Create(9.060568808225101e-06));
        odd = FusedMultiplyAdd(odd, z, Create(-5.3607804700520957e-05));
        odd = FusedMultiplyAdd(odd, z, Create(7.791641341976998e-06));
        odd = FusedMultiplyAdd(odd, z, Create(0.006522000662430745));
        odd = FusedMultiplyAdd(odd, z, Create(0.0245369632440453));
        odd = FusedMultiplyAdd(odd, z, Create(0.010002352385217692));
        odd = FusedMultiplyAdd(odd, z, Create(-0.09155228183400893));
        return FusedMultiplyAdd(odd, t, even * z);
    }
}
