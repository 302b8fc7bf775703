namespace ScenarioGrid.Models.Portfolios.Parts;

/// <summary>The valuation of the hedge of an option book, at the same market price and instant as the book.</summary>
/// <remarks>
/// The hedge is valued before the book steps, and traded afterwards, so its trading costs reach the book in the next
/// tick. An order counts from the tick in which it is sent, even if a router reports its fill later. Several hedgers
/// of one book each hedge an equal part of its delta.
/// </remarks>
/// <param name="rebalancer">Holdings of the hedge.</param>
public sealed class HedgeAccount(Rebalancer rebalancer) : Part
{
    /// <summary>Market price of the underlying.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("book/surface/market.price");

    /// <summary>True if the book's positions come from a file, so that the hedger starts with none.</summary>
    public FlagLane BookIsFromFile { get; } = FlagLane.Input("book.isFromFile?", fallback: false);

    /// <summary>Profit on the hedge in this tick.</summary>
    public Lane<Usd> Profit { get; } = Lane.Push<Usd>("book.hedgeProfit", Aggregation.Total);

    /// <summary>Value of the hedge at the latest valuation.</summary>
    public Lane<Usd> PreviousValue { get; } = Lane.State<Usd>();

    /// <summary>Market price at the latest valuation.</summary>
    public Lane<UsdPerToken> PreviousPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>The part of the book's delta for which this hedger is responsible.</summary>
    public double Share => 1.0 / Profit.SenderCount;

    /// <summary>Opens the hedge of a generated book at the market price. The first trade pays its costs.</summary>
    public void Start(int i, Vec tokens)
    {
        rebalancer.Tokens[i] = Vec.Where(!BookIsFromFile[i], tokens);
        rebalancer.Cash[i] -= rebalancer.Tokens[i] * MarketPrice[i];
        PreviousPrice[i] = MarketPrice[i];
    }

    /// <summary>Buys tokens, or sells if the number is negative. The first trade includes the initial hedge.</summary>
    public void Trade(in Tick tick, int i, Vec tokens)
    {
        if (tick.IsFirst)
        {
            tokens += rebalancer.Tokens[i];
            rebalancer.Cash[i] += rebalancer.Tokens[i] * MarketPrice[i];
            rebalancer.Tokens[i] = 0;
        }

        rebalancer.Trade(i, tokens, MarketPrice[i]);
    }

    /// <summary>Settles earlier orders and publishes the profit, given the value of any options held.</summary>
    public void Revalue(in Tick tick, int i, Vec optionValue)
    {
        var price = MarketPrice[i];
        var purchases = rebalancer.Purchases.Open[i] - rebalancer.Purchases.Due(i);
        var sales = rebalancer.Sales.Open[i] - rebalancer.Sales.Due(i);
        var unreportedGain = (purchases / PreviousPrice[i] - sales) * (price - PreviousPrice[i]);
        rebalancer.Settle(tick, i);
        var value = rebalancer.Cash[i] + rebalancer.Tokens[i] * price + unreportedGain + optionValue;
        Profit[i] = value - PreviousValue[i];
        PreviousValue[i] = value;
        PreviousPrice[i] = price;
    }
}
