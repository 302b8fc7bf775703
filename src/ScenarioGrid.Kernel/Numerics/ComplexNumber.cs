namespace ScenarioGrid.Kernel.Numerics;

/// <summary>
/// A complex number whose operations are bit-for-bit reproducible on every machine. It is used to evaluate
/// characteristic functions.
/// </summary>
/// <param name="Real">Real part.</param>
/// <param name="Imaginary">Imaginary part.</param>
public readonly record struct ComplexNumber(double Real, double Imaginary)
{
    /// <summary>The square root of -1.</summary>
    public static ComplexNumber I { get; } = new(0, 1);

    /// <summary>Squared modulus, |z|^2.</summary>
    public double ModulusSquared => Real * Real + Imaginary * Imaginary;

    public static implicit operator ComplexNumber(double real) => new(real, 0);

    public static ComplexNumber operator +(ComplexNumber a, ComplexNumber b) =>
        new(a.Real + b.Real, a.Imaginary + b.Imaginary);

    public static ComplexNumber operator -(ComplexNumber a, ComplexNumber b) =>
        new(a.Real - b.Real, a.Imaginary - b.Imaginary);

    public static ComplexNumber operator -(ComplexNumber a) => new(-a.Real, -a.Imaginary);

    public static ComplexNumber operator *(ComplexNumber a, ComplexNumber b) =>
        new(a.Real * b.Real - a.Imaginary * b.Imaginary, a.Real * b.Imaginary + a.Imaginary * b.Real);

    public static ComplexNumber operator /(ComplexNumber a, ComplexNumber b)
    {
        var norm = b.ModulusSquared;
        return new ComplexNumber(
            (a.Real * b.Real + a.Imaginary * b.Imaginary) / norm,
            (a.Imaginary * b.Real - a.Real * b.Imaginary) / norm);
    }

    /// <summary>Returns e raised to the power z.</summary>
    public static ComplexNumber Exp(ComplexNumber z)
    {
        var modulus = LaneMath.Exp(z.Real);
        return new ComplexNumber(modulus * Trigonometry.Cos(z.Imaginary), modulus * Trigonometry.Sin(z.Imaginary));
    }

    /// <summary>Returns the principal natural logarithm, whose imaginary part is in [-pi, pi].</summary>
    public static ComplexNumber Log(ComplexNumber z) => new(0.5 * LaneMath.Log(z.ModulusSquared), Argument(z));

    /// <summary>Returns ln(1 + z) without loss of precision for small z.</summary>
    public static ComplexNumber Log1p(ComplexNumber z) =>
        new(0.5 * LaneMath.Log1p(2 * z.Real + z.ModulusSquared), Argument(1 + z));

    /// <summary>Returns the principal square root, whose real part is non-negative.</summary>
    public static ComplexNumber Sqrt(ComplexNumber z)
    {
        var modulus = Math.Sqrt(z.ModulusSquared);
        var large = Math.Sqrt((modulus + Math.Abs(z.Real)) / 2);
        if (large == 0)
        {
            return 0;
        }

        var small = Math.Abs(z.Imaginary) / (2 * large);
        var (real, imaginary) = z.Real >= 0 ? (large, small) : (small, large);
        return new ComplexNumber(real, z.Imaginary < 0 ? -imaginary : imaginary);
    }

    /// <summary>Returns the argument of z, which is its angle to the positive real axis.</summary>
    private static double Argument(ComplexNumber z)
    {
        var modulus = Math.Sqrt(z.ModulusSquared);
        if (modulus == 0)
        {
            return 0;
        }

        // Estimate the angle to within 0.004. Then compute the sine of the error, and correct the estimate with a short
        // arcsine series.
        var x = Math.Abs(z.Real) / modulus;
        var y = Math.Abs(z.Imaginary) / modulus;
        var guess = y <= x ? ApproximateAtan(y / x) : Math.PI / 2 - ApproximateAtan(x / y);
        var sinError = y * Trigonometry.Cos(guess) - x * Trigonometry.Sin(guess);
        var square = sinError * sinError;
        var angle = guess + sinError * (1 + square * (1.0 / 6 + square * (3.0 / 40 + square * (15.0 / 336))));
        angle = z.Real < 0 ? Math.PI - angle : angle;
        return z.Imaginary < 0 ? -angle : angle;
    }

    /// <summary>Approximates the arctangent of t in [0, 1] to within 0.004.</summary>
    private static double ApproximateAtan(double t) => t * (Math.PI / 4 + 0.273 * (1 - t));
}
