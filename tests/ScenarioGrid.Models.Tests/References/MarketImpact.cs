namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The price impact of an order in a book whose depth within a relative price distance is scale * distance^power.
/// </summary>
public static class MarketImpact
{
    /// <summary>Returns the marginal price impact after an order of the given size.</summary>
    public static double PowerDepthMarginal(double size, double scale, double power) =>
        LaneMath.Pow(size / scale, 1 / power);

    /// <summary>Returns the average price impact that the order pays.</summary>
    public static double PowerDepthAverage(double size, double scale, double power) =>
        PowerDepthMarginal(size, scale, power) * power / (power + 1);
}
