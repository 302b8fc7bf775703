using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>
/// An input that reports the result of the order or request that the component sent in the last tick.
/// </summary>
/// <param name="input">The input.</param>
/// <param name="order">The push that holds the order.</param>
/// <param name="getResult">Computes the result from the order and the price ratio of the tick that executed it.</param>
internal sealed class Reply(Lane input, Lane order, Func<Vec, double, Vec> getResult)
{
    /// <summary>Price at which orders are valued whose results are amounts instead of prices.</summary>
    private const double Price = 2000;

    /// <summary>Share of its value that such an order loses.</summary>
    private const double Cost = 0.003;

    private readonly Vec[] _earlierOrders = new Vec[input.Vectors];

    /// <summary>True if the result arrives two ticks after the order, as a lender's does.</summary>
    private bool IsLate { get; init; }

    /// <summary>Returns the reply for an input, or null if the input is not the result of an order.</summary>
    /// <param name="port">The port of the input.</param>
    /// <param name="lane">The lane of the input.</param>
    /// <param name="calm">The calm value of the input.</param>
    /// <param name="findPush">Returns the push to the named inbox of the input's source, or null.</param>
    public static Reply? Find(PortInfo port, Lane lane, double calm, Func<string, Lane?> findPush)
    {
        return port.Route!.Port switch
        {
            "sellFill" => To("sell", (order, _) => (order > 0).ToIndicator()),
            "buyFill" => To("buy", (order, _) => (order > 0).ToIndicator()),
            "averageSellPrice" => To("sell", (_, ratio) => calm * ratio),
            "averageBuyPrice" => To("buy", (_, ratio) => calm * ratio),
            "closingSellFill" => To("closingSell", (order, _) => (order > 0).ToIndicator()),
            "closingBuyFill" => To("closingBuy", (order, _) => (order > 0).ToIndicator()),
            "closingPrice" => To("closingMove", (_, ratio) => Price * ratio),
            "attackBorrowed" or "attackRequested" => To("attackDebt", (order, _) => order, isLate: true),
            "liquidityMoved" => To("liquidityFlow", (order, _) => order),
            "userSoldBase" => To("userSell", (order, _) => order),
            "userSpentQuote" => To("userBuy", (order, _) => order),
            "userProceeds" => To("userSell", (order, ratio) => order * (Price * ratio * (1 - Cost))),
            "userBoughtBase" => To("userBuy", (order, ratio) => order * ((1 - Cost) / (Price * ratio))),
            _ => null,
        };

        Reply? To(string inbox, Func<Vec, double, Vec> getResult, bool isLate = false) =>
            findPush(inbox) is { } push ? new Reply(lane, push, getResult) { IsLate = isLate } : null;
    }

    /// <summary>Sets the input before a tick.</summary>
    public void Publish(double previousPriceRatio)
    {
        for (var i = 0; i < input.Vectors; i++)
        {
            input[i] = getResult(IsLate ? _earlierOrders[i] : order[i], previousPriceRatio);
            _earlierOrders[i] = order[i];
        }
    }
}
