using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.MarketSnapshots;

/// <summary>The depth of a market as a power law of the distance from its price.</summary>
/// <param name="At2Percent">The dollar value of the orders within 2 % of the price, on each side.</param>
/// <param name="Power">The exponent up to 2 %.</param>
/// <param name="TailPower">The exponent from 2 % to 50 %, beyond which there are no orders.</param>
public sealed record DepthProfile(
    double At2Percent, double Power = DepthProfile.DefaultPower, double TailPower = DepthProfile.DefaultTailPower)
{
    /// <summary>The mean exponent up to 2 % of four Coinbase order books.</summary>
    public const double DefaultPower = 1.3;

    /// <summary>An exponent beyond 2 % at the low end of those books.</summary>
    public const double DefaultTailPower = 0.2;

    private const double ReferenceDistance = 0.02;

    /// <summary>The distances from the market price at which the power law is evaluated.</summary>
    private static readonly double[] Distances =
    [
        0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.0035, 0.005, 0.0075, 0.01, 0.015, ReferenceDistance, 0.03, 0.05, 0.07,
        0.1, 0.15, 0.2, 0.3, 0.5,
    ];

    /// <summary>Returns the largest sale in dollars whose mean price impact is at most bonus / (1 + bonus).</summary>
    /// <param name="bids">The bands that sellers consume, best rate first.</param>
    /// <param name="bonus">The liquidation bonus as a share of the debt repaid.</param>
    public static double GetSaleWithinBonus(IReadOnlyList<DepthBand> bids, double bonus)
    {
        ArgumentNullException.ThrowIfNull(bids);
        var sold = 0.0;
        var profit = 0.0;
        foreach (var band in bids)
        {
            // After u dollars of this band, the liquidator has gained profit + margin * u - slope * u^2 / 2.
            var margin = band.StartRate - 1 / (1 + bonus);
            var slope = (band.StartRate - band.EndRate) / band.Size;
            var profitAtEnd = profit + band.Size * (margin - slope * band.Size / 2);
            if (profitAtEnd < 0)
            {
                var root = Math.Sqrt(margin * margin + 2 * slope * profit);
                return sold + (margin < 0 ? 2 * profit / (root - margin) : (root + margin) / slope);
            }

            sold += band.Size;
            profit = profitAtEnd;
        }

        return sold;
    }

    /// <summary>Returns the bands of one side, best rate first.</summary>
    public IReadOnlyList<DepthBand> CreateBands(bool isAsk)
    {
        double ValueWithin(double distance) =>
            At2Percent * LaneMath.Pow(distance / ReferenceDistance, distance < ReferenceDistance ? Power : TailPower);

        return MarketDepth.FromCumulative(Distances.Select(distance => (distance, ValueWithin(distance))), isAsk);
    }
}
