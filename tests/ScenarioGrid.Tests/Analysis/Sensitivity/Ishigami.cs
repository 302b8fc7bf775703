namespace ScenarioGrid.Tests.Analysis.Sensitivity;

/// <summary>
/// The Ishigami function, sin(x) + 7 * sin(y)^2 + 0.1 * z^4 * sin(x) on [-pi, pi]^3. It is the standard test case for
/// sensitivity indices.
/// </summary>
internal static class Ishigami
{
    private const double A = 7;
    private const double B = 0.1;
    private static readonly double Pi4 = Math.Pow(Math.PI, 4);
    private static readonly double VarianceX = 0.5 * (1 + B * Pi4 / 5) * (1 + B * Pi4 / 5);
    private static readonly double VarianceXz = B * B * Pi4 * Pi4 * (1.0 / 18 - 1.0 / 50);

    public static double Variance => VarianceX + A * A / 8 + VarianceXz;

    /// <summary>Exact first-order indices: 0.3139, 0.4424 and 0.</summary>
    public static double[] First => [VarianceX / Variance, A * A / 8 / Variance, 0];

    /// <summary>Exact total-effect indices: 0.5576, 0.4424 and 0.2437.</summary>
    public static double[] Total =>
        [(VarianceX + VarianceXz) / Variance, A * A / 8 / Variance, VarianceXz / Variance];

    public static double[] Point(Func<int, double> uniform) =>
        [.. Enumerable.Range(0, 3).Select(d => (2 * uniform(d) - 1) * Math.PI)];

    public static double Value(double[] p)
    {
        var sinX = Math.Sin(p[0]);
        var sinY = Math.Sin(p[1]);
        var z2 = p[2] * p[2];
        return sinX + A * sinY * sinY + B * z2 * z2 * sinX;
    }
}
