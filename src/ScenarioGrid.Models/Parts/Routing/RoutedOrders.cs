using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>Orders that a router was given to send, and keeps until venues have taken them: those of liquidations, or
/// those of users.</summary>
public sealed class RoutedOrders : Part
{
    /// <summary>Base to sell.</summary>
    [Enters("base")] public Lane<Token> Sell { get; } = Lane.Inbox<Token>();

    /// <summary>Quote to spend on base.</summary>
    [Enters("usd")] public Lane<Usd> Buy { get; } = Lane.Inbox<Usd>();

    /// <summary>Base that waits for its next try.</summary>
    [Holds("base")] [Bounds(0)] public Lane<Token> BacklogBase { get; } = Lane.Output<Token>();

    /// <summary>Quote that waits for its next try.</summary>
    [Holds("usd")] [Bounds(0)] public Lane<Usd> BacklogQuote { get; } = Lane.Output<Usd>();

    /// <summary>Largest value that waited unfilled.</summary>
    public Lane<Usd> Backlog { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Base sent to venues in this tick.</summary>
    [Holds("base")] public Lane<Token> FlyingBase { get; } = Lane.State<Token>();

    /// <summary>Quote sent to venues in this tick.</summary>
    [Holds("usd")] public Lane<Usd> FlyingQuote { get; } = Lane.State<Usd>();

    /// <summary>Base that venues took in the last tick.</summary>
    [Leaves("base")] public Lane<Token> SoldBase { get; } = Lane.Output<Token>();

    /// <summary>Quote paid out for it.</summary>
    public Lane<Usd> Proceeds { get; } = Lane.Output<Usd>();

    /// <summary>Quote that venues took in the last tick.</summary>
    [Leaves("usd")] public Lane<Usd> SpentQuote { get; } = Lane.Output<Usd>();

    /// <summary>Base paid out for it.</summary>
    public Lane<Token> BoughtBase { get; } = Lane.Output<Token>();

    /// <summary>What is to be sent: all that is new, and of the backlog a share.</summary>
    public (Vec Sell, Vec Buy) Wanted(int i, Mask isUp, Vec retry) =>
        (Vec.Where(isUp, Sell[i] + retry * BacklogBase[i]), Vec.Where(isUp, Buy[i] + retry * BacklogQuote[i]));

    /// <summary>Moves what was sent out of the backlog.</summary>
    public void Send(int i, Vec sold, Vec spent)
    {
        (FlyingBase[i], FlyingQuote[i]) = (sold, spent);
        BacklogBase[i] = Vec.Max(BacklogBase[i] + Sell[i] - sold, 0);
        BacklogQuote[i] = Vec.Max(BacklogQuote[i] + Buy[i] - spent, 0);
    }

    /// <summary>Books what the venues took; the rest goes back to the backlog.</summary>
    public void Settle(int i, Fill sold, Fill bought)
    {
        BacklogBase[i] += Vec.Max(FlyingBase[i] - sold.In, 0);
        BacklogQuote[i] += Vec.Max(FlyingQuote[i] - bought.In, 0);
        (SoldBase[i], Proceeds[i]) = (sold.In, sold.Out);
        (SpentQuote[i], BoughtBase[i]) = (bought.In, bought.Out);
    }

    /// <summary>Tells what waits, at a price.</summary>
    public void Value(int i, Vec price) => Backlog[i] = BacklogBase[i] * price + BacklogQuote[i];
}
