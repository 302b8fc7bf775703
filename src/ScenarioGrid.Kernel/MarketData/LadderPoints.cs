namespace ScenarioGrid.Kernel.MarketData;

/// <summary>
/// The fixed price levels at which a venue publishes its depth, which is the amount that can be traded before the price
/// reaches the level. These levels form the venue's depth ladder. Each level (point) is one row of the ports
/// <c>sellDepths</c> and <c>buyDepths</c>.
/// </summary>
public static class LadderPoints
{
    private static readonly double[] SmallPriceMoves = [10e-4, 50e-4, 100e-4, 200e-4, 1000e-4];
    private static readonly double[] SellPriceTable =
        [.. SmallPriceMoves.Select(move => 1 - move), 1 / 1.25, 1 / 2.0, 1 / 10.0];

    private static readonly double[] BuyPriceTable = [.. SmallPriceMoves.Select(move => 1 + move), 1.25, 2, 10];
    private static readonly double[] SellRootTable = [.. SellPriceTable.Select(m => 1 / Math.Sqrt(m))];
    private static readonly double[] BuyRootTable = [.. BuyPriceTable.Select(Math.Sqrt)];

    /// <summary>Ratio of price to spot price at each point, for sellers: 0.999 to 0.1.</summary>
    public static ReadOnlySpan<double> SellPrices => SellPriceTable;

    /// <summary>Ratio of price to spot price at each point, for buyers: 1.001 to 10.</summary>
    public static ReadOnlySpan<double> BuyPrices => BuyPriceTable;

    /// <summary>Inverse square roots of <see cref="SellPrices"/>.</summary>
    public static ReadOnlySpan<double> SellRoots => SellRootTable;

    /// <summary>Square roots of <see cref="BuyPrices"/>.</summary>
    public static ReadOnlySpan<double> BuyRoots => BuyRootTable;
}
