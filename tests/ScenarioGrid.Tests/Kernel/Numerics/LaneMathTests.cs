using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class LaneMathTests
{
    private const int Iterations = 10_000;

    private static readonly Gen<double> Anything = Gen.OneOf(
        Gen.Double,
        Gen.Double[-800, 800],
        Gen.Double[0, 1],
        Gen.OneOf<double>(0.0, -0.0, 1, -1, 0.5, double.NaN, double.PositiveInfinity, double.NegativeInfinity,
            double.Epsilon, 2.2250738585072014e-308, double.MaxValue, 1e-300, 709.8, -745.2, 1e9, 128, 200));

    private static readonly Gen<Vec> Vectors = Anything.Array[Vec.Width].Select(VectorOf);

    [Fact]
    public void Vector_functions_match_the_scalar_functions_regardless_of_other_paths()
    {
        (string Name, Func<Vec, Vec> Vector, Func<double, double> Scalar)[] functions =
        [
            ("Exp", LaneMath.Exp, LaneMath.Exp), ("Expm1", LaneMath.Expm1, LaneMath.Expm1),
            ("Log", LaneMath.Log, LaneMath.Log), ("Log1p", LaneMath.Log1p, LaneMath.Log1p),
            ("Sin", Trigonometry.Sin, Trigonometry.Sin), ("Cos", Trigonometry.Cos, Trigonometry.Cos),
            ("NormalCdf", Gaussian.Cdf, Gaussian.Cdf),
            ("NormalInverse", Gaussian.Inverse, Gaussian.Inverse),
        ];
        Vectors.Sample(x =>
        {
            var inputs = x.ToString();
            foreach (var (name, vector, scalar) in functions)
            {
                var y = vector(x);
                for (var path = 0; path < Vec.Width; path++)
                {
                    AssertSameBits(scalar(x[path]), y[path], $"{name} on path {path} of {inputs}");
                }
            }
        }, iter: Iterations);
    }

    [Fact]
    public void Vector_powers_and_counts_match_the_scalar_functions_regardless_of_other_paths() =>
        Gen.Select(Vectors, Vectors, Vectors).Sample((x, y, u) =>
        {
            var pow = LaneMath.Pow(x, y);
            var poisson = Counts.Poisson(x, u);
            var n = Vec.Floor(x);
            var binomial = Counts.Binomial(n, y, u);
            for (var path = 0; path < Vec.Width; path++)
            {
                AssertSameBits(LaneMath.Pow(x[path], y[path]), pow[path], $"Pow({x[path]:R}, {y[path]:R})");
                AssertSameBits(Counts.Poisson(x[path], u[path]), poisson[path], $"Poisson({x[path]:R}, {u[path]:R})");
                AssertSameBits(
                    Counts.Binomial(n[path], y[path], u[path]), binomial[path],
                    $"Binomial({n[path]:R}, {y[path]:R}, {u[path]:R})");
            }
        }, iter: Iterations);

    [Fact]
    public void Exp_inverts_Log() => Gen.Double[1e-300, 1e300].Sample(x =>
        AssertClose(x, LaneMath.Exp(LaneMath.Log(x)), 4e-16 * (1 + Math.Abs(LaneMath.Log(x)))), iter: Iterations);

    [Fact]
    public void Log1p_inverts_Expm1() => Gen.Double[-30, 700].Where(x => x != 0).Sample(x =>
        AssertClose(x, LaneMath.Log1p(LaneMath.Expm1(x)), 1e-15 * Math.Max(1, Math.Abs((Math.Exp(-x) - 1) / x))),
        iter: Iterations);

    [Fact]
    public void Pow_with_exponent_one_half_is_the_square_root() => Gen.Double[1e-300, 1e300].Sample(x =>
        AssertClose(Math.Sqrt(x), LaneMath.Pow(x, 0.5), 2.3e-16), iter: Iterations);

    [Fact]
    public void Pow_with_exponent_two_is_the_square() => Gen.Double[1e-150, 1e150].Sample(x =>
        AssertClose(x * x, LaneMath.Pow(x, 2), 3e-16), iter: Iterations);

    [Fact]
    public void Edge_cases_follow_IEEE_754()
    {
        const double Inf = double.PositiveInfinity;
        Assert.Equal([Inf, 0, 1, Inf, 0],
            new[] { Inf, -Inf, -0.0, 710, -746 }.Select(LaneMath.Exp));
        Assert.Equal([-Inf, -Inf, Inf, double.NaN, double.NaN],
            new[] { 0, -0.0, Inf, -1, -double.Epsilon }.Select(LaneMath.Log));
        Assert.Equal([-Inf, Inf, double.NaN, 1e-310],
            new[] { -1, Inf, -1.0000000000000002, 1e-310 }.Select(LaneMath.Log1p));
        Assert.Equal([-1, Inf, 1e-310], new[] { -Inf, Inf, 1e-310 }.Select(LaneMath.Expm1));
        Assert.Equal([double.NaN, double.NaN, double.NaN], new[] { Inf, -Inf, 2e9 }.Select(Trigonometry.Sin));
        Assert.Equal([double.NaN, double.NaN, double.NaN], new[] { Inf, -Inf, 2e9 }.Select(Trigonometry.Cos));
        Assert.Equal([0, 1, 0], new[] { -Inf, Inf, -39 }.Select(Gaussian.Cdf));
        Assert.Equal([-Inf, Inf, 0, double.NaN, double.NaN],
            new[] { 0, 1, 0.5, -0.1, 1.1 }.Select(Gaussian.Inverse));
        Assert.All([LaneMath.Exp, LaneMath.Log, LaneMath.Log1p, LaneMath.Expm1, Trigonometry.Sin,
            Trigonometry.Cos, Gaussian.Cdf, (Func<double, double>)Gaussian.Inverse],
            f => Assert.Equal(double.NaN, f(double.NaN)));
    }

    [Theory]
    [InlineData(0, 2, 0)]
    [InlineData(0, -2, double.PositiveInfinity)]
    [InlineData(0, 0, 1)]
    [InlineData(1, double.NaN, 1)]
    [InlineData(double.NaN, 0, 1)]
    [InlineData(double.NaN, 1, double.NaN)]
    [InlineData(2, double.NaN, double.NaN)]
    [InlineData(-2, 2, double.NaN)]
    [InlineData(2, double.PositiveInfinity, double.PositiveInfinity)]
    [InlineData(2, double.NegativeInfinity, 0)]
    [InlineData(0.5, double.PositiveInfinity, 0)]
    [InlineData(0.5, double.NegativeInfinity, double.PositiveInfinity)]
    [InlineData(double.PositiveInfinity, 0.5, double.PositiveInfinity)]
    [InlineData(double.PositiveInfinity, -0.5, 0)]
    [InlineData(2, 1024, double.PositiveInfinity)]
    [InlineData(2, -1074, double.Epsilon)]
    [InlineData(2, -1080, 0)]
    [InlineData(2, 1e300, double.PositiveInfinity)]
    [InlineData(2, -1e300, 0)]
    public void Edge_cases_of_Pow_follow_IEEE_754(double x, double y, double expected) =>
        Assert.Equal(expected, LaneMath.Pow(x, y));

    internal static Vec VectorOf(double[] x) => Vec.Load(x, 0);

    private static void AssertSameBits(double expected, double actual, string description)
    {
        var same = BitConverter.DoubleToInt64Bits(expected) == BitConverter.DoubleToInt64Bits(actual)
            || (double.IsNaN(expected) && double.IsNaN(actual));
        if (!same)
        {
            Assert.Fail($"{description}: scalar {expected:R}, vector {actual:R}");
        }
    }

    private static void AssertClose(double expected, double actual, double relative) =>
        Assert.True(Math.Abs(actual - expected) <= relative * Math.Abs(expected),
            $"expected {expected:R}, actual {actual:R}, relative error {(actual - expected) / expected:E2}, "
            + $"allowed {relative:E2}");
}
