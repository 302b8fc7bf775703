using System.Numerics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class ComplexNumberTests
{
    private static readonly Gen<ComplexNumber> Numbers =
        Gen.Select(Gen.Double[-20, 20], Gen.Double[-20, 20], (x, y) => new ComplexNumber(x, y));

    [Fact]
    public void Arithmetic_matches_System_Numerics() => Gen.Select(Numbers, Numbers).Sample((a, b) =>
    {
        AssertNear(ToSystem(a) + ToSystem(b), a + b);
        AssertNear(ToSystem(a) - ToSystem(b), a - b);
        AssertNear(ToSystem(a) * ToSystem(b), a * b);
        AssertNear(-ToSystem(a), -a);
        if (b.ModulusSquared > 1e-6)
        {
            AssertNear(ToSystem(a) / ToSystem(b), a / b);
        }
    });

    [Fact]
    public void Exp_Log_and_Sqrt_match_System_Numerics() => Numbers.Sample(a =>
    {
        AssertNear(Complex.Exp(ToSystem(a)), ComplexNumber.Exp(a));
        AssertNear(Complex.Sqrt(ToSystem(a)), ComplexNumber.Sqrt(a));
        if (a.ModulusSquared > 1e-12)
        {
            AssertNear(Complex.Log(ToSystem(a)), ComplexNumber.Log(a));
        }
    });

    [Theory]
    [InlineData(1, 0, 0)]
    [InlineData(0, 1, Math.PI / 2)]
    [InlineData(-1, 0, Math.PI)]
    [InlineData(0, -1, -Math.PI / 2)]
    [InlineData(-1, -1, -3 * Math.PI / 4)]
    public void The_argument_is_exact_on_the_axes_and_the_diagonal(double real, double imaginary, double expected) =>
        Assert.Equal(expected, ComplexNumber.Log(new ComplexNumber(real, imaginary)).Imaginary, 1e-15);

    /// <summary>ln(1 + z) = z - z^2/2 + ... Computing Log(1 + z) directly would keep only six digits here.</summary>
    [Fact]
    public void Log1p_is_accurate_for_small_arguments()
    {
        var z = new ComplexNumber(3e-10, -7e-10);
        AssertNear(ToSystem(z - 0.5 * z * z) * 1e10, 1e10 * ComplexNumber.Log1p(z));
    }

    private static Complex ToSystem(ComplexNumber a) => new(a.Real, a.Imaginary);

    private static void AssertNear(Complex expected, ComplexNumber actual) =>
        Assert.True((expected - ToSystem(actual)).Magnitude <= 1e-14 * (1 + expected.Magnitude),
            $"expected {expected}, actual {actual}");
}
