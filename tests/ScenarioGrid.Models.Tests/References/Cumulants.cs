namespace ScenarioGrid.Models.Tests.References;

/// <summary>The first four cumulants of a log-return.</summary>
/// <param name="First">Mean.</param>
/// <param name="Second">Variance.</param>
/// <param name="Third">Third cumulant.</param>
/// <param name="Fourth">Fourth cumulant.</param>
public readonly record struct Cumulants(double First, double Second, double Third, double Fourth)
{
    /// <summary>Third cumulant divided by the variance to the power 3/2. It is NaN if the variance is 0.</summary>
    public double Skewness => Third / (Second * Math.Sqrt(Second));

    /// <summary>
    /// Fourth cumulant divided by the squared variance. It is 0 for a normal distribution, and NaN if the variance is
    /// 0.
    /// </summary>
    public double ExcessKurtosis => Fourth / (Second * Second);
}
