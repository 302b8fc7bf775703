namespace ScenarioGrid.Models.Tests.References;

/// <summary>The price impact of an order in a book whose depth within the displacement d is A d^b.</summary>
public static class MarketImpact
{
    /// <summary>Displacement of the price after an order of a size, where depth within d is A d^b.</summary>
    public static double PowerDepthMarginal(double size, double scale, double power) =>
        LaneMath.Pow(size / scale, 1 / power);

    /// <summary>Average displacement that the order paid.</summary>
    public static double PowerDepthAverage(double size, double scale, double power) =>
        PowerDepthMarginal(size, scale, power) * power / (power + 1);
}
