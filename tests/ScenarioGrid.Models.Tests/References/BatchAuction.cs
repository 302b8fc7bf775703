namespace ScenarioGrid.Models.Tests.References;

/// <summary>The result of a batch auction.</summary>
/// <param name="Volume">Amount of the base asset that is traded.</param>
/// <param name="Price">
/// Clearing price, which is the midpoint of the prices that maximise volume. It is 0 if nothing trades.
/// </param>
/// <param name="PriceLow">Lowest price that maximises volume.</param>
/// <param name="PriceHigh">Highest price that maximises volume.</param>
public readonly record struct BatchResult(double Volume, double Price, double PriceLow, double PriceHigh);

/// <summary>
/// A frequent batch auction, in which all orders of a batch trade at the single price that maximises volume.
/// </summary>
/// <remarks>
/// <code>
/// volume at a price = min(bids at that price or above, asks at that price or below)
/// </code>
/// <para>Orders at the marginal price are filled in proportion to their size.</para>
/// <para>
/// Source: Budish, Cramton and Shim, "The high-frequency trading arms race" (2015). The midpoint rule for ties is an
/// assumption of this implementation.
/// </para>
/// </remarks>
public static class BatchAuction
{
    /// <summary>Clears a batch.</summary>
    /// <param name="bids">Buy orders in any order.</param>
    /// <param name="asks">Sell orders in any order.</param>
    public static BatchResult Clear(ReadOnlySpan<BookLevel> bids, ReadOnlySpan<BookLevel> asks)
    {
        double volume = 0;
        double low = 0;
        double high = 0;
        for (var n = 0; n < bids.Length + asks.Length; n++)
        {
            var price = n < bids.Length ? bids[n].Price : asks[n - bids.Length].Price;
            var traded = Math.Min(Demand(bids, price), Supply(asks, price));
            if (traded > volume)
            {
                volume = traded;
                low = price;
                high = price;
            }
            else if (traded == volume && volume > 0)
            {
                low = Math.Min(low, price);
                high = Math.Max(high, price);
            }
        }

        return new BatchResult(volume, 0.5 * (low + high), low, high);
    }

    /// <summary>Returns the filled amount of the asks at a limit price. Cheaper asks are filled first.</summary>
    public static double AskFill(ReadOnlySpan<BookLevel> asks, double limit, double volume)
    {
        double better = 0;
        double same = 0;
        foreach (var ask in asks)
        {
            better += ask.Price < limit ? ask.Size : 0;
            same += ask.Price == limit ? ask.Size : 0;
        }

        return Math.Clamp(volume - better, 0, same);
    }

    private static double Demand(ReadOnlySpan<BookLevel> bids, double price)
    {
        var sum = 0.0;
        foreach (var bid in bids)
        {
            sum += bid.Price >= price ? bid.Size : 0;
        }

        return sum;
    }

    private static double Supply(ReadOnlySpan<BookLevel> asks, double price)
    {
        var sum = 0.0;
        foreach (var ask in asks)
        {
            sum += ask.Price <= price ? ask.Size : 0;
        }

        return sum;
    }
}
