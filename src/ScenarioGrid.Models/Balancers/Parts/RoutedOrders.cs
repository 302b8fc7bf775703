using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Balancers.Parts;

/// <summary>
/// One class of a router's orders (liquidations or user orders), which the router holds until venues have filled them.
/// </summary>
public sealed class RoutedOrders : Part
{
    /// <summary>Base to sell.</summary>
    [Inflow("base")] public Lane<Token> Sell { get; } = Lane.Inbox<Token>();

    /// <summary>Quote to spend on base.</summary>
    [Inflow("usd")] public Lane<Usd> Buy { get; } = Lane.Inbox<Usd>();

    /// <summary>Distribution of the new orders over the blocks of the tick.</summary>
    public OrderTiming OrderTiming { get; } = new();

    /// <summary>Base waiting to be retried.</summary>
    [Balance("base")] [Bounds(0)] public Lane<Token> BacklogBase { get; } = Lane.Output<Token>();

    /// <summary>Quote waiting to be retried.</summary>
    [Balance("usd")] [Bounds(0)] public Lane<Usd> BacklogQuote { get; } = Lane.Output<Usd>();

    /// <summary>Largest value of unfilled orders in the backlog.</summary>
    [Goal(MeasureGoal.Scalability)]
    [Bounds(0)] public Lane<Usd> Backlog { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Base sent to venues in this tick.</summary>
    [Balance("base")] public Lane<Token> InFlightBase { get; } = Lane.State<Token>();

    /// <summary>Quote sent to venues in this tick.</summary>
    [Balance("usd")] public Lane<Usd> InFlightQuote { get; } = Lane.State<Usd>();

    /// <summary>Base that venues filled in the previous tick.</summary>
    [Outflow("base")] public Lane<Token> SoldBase { get; } = Lane.Output<Token>();

    /// <summary>Quote received for the base that was sold.</summary>
    public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>();

    /// <summary>Quote that venues filled in the previous tick.</summary>
    [Outflow("usd")] public Lane<Usd> SpentQuote { get; } = Lane.Output<Usd>();

    /// <summary>Base received for the quote that was spent.</summary>
    public Lane<Token> BoughtBase { get; } = Lane.Output<Token>();

    /// <summary>Returns the amounts to send: all new orders plus the retried share of the backlog.</summary>
    public (Vec Sell, Vec Buy) AmountsToSend(int i, Mask isUp, Vec retry) =>
        (Vec.Where(isUp, Sell[i] + retry * BacklogBase[i]), Vec.Where(isUp, Buy[i] + retry * BacklogQuote[i]));

    /// <summary>Adds the new orders to the backlog and removes the amounts that were sent.</summary>
    public void Send(int i, Vec sold, Vec spent)
    {
        InFlightBase[i] = sold;
        InFlightQuote[i] = spent;
        BacklogBase[i] = Vec.Max(BacklogBase[i] + Sell[i] - sold, 0);
        BacklogQuote[i] = Vec.Max(BacklogQuote[i] + Buy[i] - spent, 0);
    }

    /// <summary>Records the venues' fills and returns the unfilled amounts to the backlog.</summary>
    public void Settle(int i, Fill sold, Fill bought)
    {
        BacklogBase[i] += Vec.Max(InFlightBase[i] - sold.In, 0);
        BacklogQuote[i] += Vec.Max(InFlightQuote[i] - bought.In, 0);
        SoldBase[i] = sold.In;
        Proceeds[i] = sold.Out;
        SpentQuote[i] = bought.In;
        BoughtBase[i] = bought.Out;
    }

    /// <summary>Publishes the value of the backlog at the given price.</summary>
    public void PublishBacklog(int i, Vec price) => Backlog[i] = BacklogBase[i] * price + BacklogQuote[i];
}
