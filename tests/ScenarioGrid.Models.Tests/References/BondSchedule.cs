namespace ScenarioGrid.Models.Tests.References;

/// <summary>Bonds of a bisection game, growing geometrically with the depth of the claim.</summary>
/// <remarks>bond(d) = base (high / base)^(d / D) price. Source: ethereum-optimism/specs at fd72cf7, fault dispute
/// game, bonds.</remarks>
/// <param name="Depth">Maximum depth D.</param>
/// <param name="BaseGas">Gas that the bond at depth 0 pays for.</param>
/// <param name="HighGas">Gas that the bond at the maximum depth pays for.</param>
/// <param name="GasPriceGwei">Assumed gas price.</param>
public sealed record BondSchedule(int Depth, double BaseGas, double HighGas, double GasPriceGwei)
{
    /// <summary>The schedule of the OP Stack: 73 levels, 400,000 to 300,000,000 gas at 200 gwei.</summary>
    public static BondSchedule Optimism { get; } = new(73, 400_000, 300_000_000, 200);

    /// <summary>Ratio between the bonds of consecutive depths.</summary>
    public double Multiplier => LaneMath.Pow(HighGas / BaseGas, 1.0 / Depth);

    /// <summary>Returns the bond of a claim at a depth, in ETH.</summary>
    public double Bond(int depth) =>
        BaseGas * LaneMath.Pow(HighGas / BaseGas, depth / (double)Depth) * GasPriceGwei * 1e-9;

    /// <summary>Returns the bond in ETH for a rounded multiplier, such as the 1.09493 of the specification.</summary>
    public double Bond(int depth, double multiplier) => BaseGas * LaneMath.Pow(multiplier, depth) * GasPriceGwei * 1e-9;

    /// <summary>
    /// Returns the sum in ETH of the bonds from the first depth to the last. A step of 2 gives the bonds of one side,
    /// and a step of 1 those of both.
    /// </summary>
    public double Total(int first, int last, int step = 1)
    {
        var total = 0.0;
        for (var depth = first; depth <= last; depth += step)
        {
            total += Bond(depth);
        }

        return total;
    }
}
