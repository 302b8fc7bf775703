using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios.Parts;

/// <summary>Market orders whose fills are compared with the price at which they were sent.</summary>
/// <remarks>
/// <code>
/// cost of a sale     = tokens sold * price when sent - proceeds
/// cost of a purchase = dollars spent - tokens bought * price when sent
/// </code>
/// <para>
/// This implementation shortfall (Perold, 1988) contains the fee, the price impact and any move before the fill, so it
/// can be negative. Orders that are open together have their average price.
/// </para>
/// </remarks>
/// <param name="slot">Slot that names the venue or router.</param>
public sealed class PricedOrders<TInput>(string slot) : Part
    where TInput : IUnit
{
    private static readonly bool IsSale = typeof(TInput) == typeof(Token);

    /// <summary>The orders.</summary>
    public Orders<TInput> Orders { get; } = new(slot);

    /// <summary>Price at which the latest order was sent.</summary>
    public Lane<UsdPerToken> LatestPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Sum over the open orders of the amount times the price at which it was sent.</summary>
    public Lane<Number> PriceWeightedOpen { get; } = Lane.State<Number>();

    /// <summary>Sends a market order on the paths where the venue is up, and returns the amount sent.</summary>
    public Vec Send(int i, Vec order, Vec price)
    {
        var sent = Orders.Send(i, order);
        LatestPrice[i] = price;
        PriceWeightedOpen[i] += sent * price;
        return sent;
    }

    /// <summary>Settles the orders whose results the venue has reported, and returns their cost in dollars.</summary>
    public PricedFill Settle(int i)
    {
        var due = Orders.Due(i);
        var unreported = Orders.Open[i] - due;
        var weightedUnreported = unreported * LatestPrice[i];
        var priceOfDue = Vec.Where(due > 0, Vec.Max(PriceWeightedOpen[i] - weightedUnreported, 0) / due);

        var (amountIn, amountOut, _) = Orders.Settle(i);
        var retried = Vec.Max(Orders.Open[i] - unreported, 0);
        PriceWeightedOpen[i] = retried * priceOfDue + weightedUnreported;
        var cost = IsSale ? amountIn * priceOfDue - amountOut : amountIn - amountOut * priceOfDue;
        return new PricedFill(amountIn, amountOut, cost);
    }
}

/// <summary>The result of settling <see cref="PricedOrders{TInput}"/>.</summary>
/// <param name="AmountIn">Input that the venue took.</param>
/// <param name="AmountOut">Output that the venue paid for it.</param>
/// <param name="Cost">Dollars lost relative to the prices at which the orders were sent.</param>
public readonly record struct PricedFill(Vec AmountIn, Vec AmountOut, Vec Cost);
