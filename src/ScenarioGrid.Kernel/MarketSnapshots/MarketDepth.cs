using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Kernel.MarketSnapshots;

/// <summary>The depth of an order book or an aggregator on both sides of the mid price.</summary>
public sealed class MarketDepth : IInputData
{
    /// <summary>The largest accepted size of a band, in dollars.</summary>
    public const double MaxSize = 1e15;

    /// <summary>The smallest accepted rate.</summary>
    public const double MinRate = 1e-4;

    /// <summary>Creates the depth from the bands of each side, best rate first.</summary>
    /// <exception cref="ArgumentException">A side is empty, or a size or rate is out of range or order.</exception>
    public MarketDepth(IReadOnlyList<DepthBand> bids, IReadOnlyList<DepthBand> asks, bool includesFees)
    {
        Bids = Validate(bids);
        Asks = Validate(asks);
        IncludesFees = includesFees;
    }

    /// <summary>The bands that sellers consume, best rate first.</summary>
    public IReadOnlyList<DepthBand> Bids { get; }

    /// <summary>The bands that buyers consume, best rate first.</summary>
    public IReadOnlyList<DepthBand> Asks { get; }

    /// <summary>True if the rates come from quotes that are net of trading fees.</summary>
    public bool IncludesFees { get; }

    /// <summary>Returns the bands of one side of an order book, with tokens spread evenly between its rows.</summary>
    /// <param name="rows">
    /// Ascending distances from the mid price, as shares of it, each with the dollar value of all orders within it.
    /// </param>
    /// <param name="isAsk">True for the asks.</param>
    public static IReadOnlyList<DepthBand> FromCumulative(IEnumerable<(double Distance, double Value)> rows, bool isAsk)
    {
        ArgumentNullException.ThrowIfNull(rows);
        var bands = new List<DepthBand>();
        var startRate = 1.0;
        var valueBefore = 0.0;
        foreach (var (distance, value) in rows)
        {
            var endRate = isAsk ? 1 / (1 + distance) : 1 - distance;
            var added = value - valueBefore;
            if (added > 0)
            {
                // The value of the asks is what buyers pay. The value of the bids is what sellers receive.
                bands.Add(new DepthBand(isAsk ? added : 2 * added / (startRate + endRate), startRate, endRate));
            }

            startRate = endRate;
            valueBefore = value;
        }

        return bands;
    }

    private static DepthBand[] Validate(IReadOnlyList<DepthBand> bands)
    {
        ArgumentNullException.ThrowIfNull(bands);
        var rate = 1.0;
        foreach (var band in bands)
        {
            var isOrdered = band.StartRate <= rate && band.EndRate <= band.StartRate && band.EndRate >= MinRate;
            if (!isOrdered || band.Size is not (> 0 and <= MaxSize))
            {
                throw new ArgumentException("depth needs sizes from 0 to 1e15 USD and prices that worsen with size");
            }

            rate = band.EndRate;
        }

        return bands.Count > 0 ? [.. bands] : throw new ArgumentException("a side of the market has no depth");
    }
}
