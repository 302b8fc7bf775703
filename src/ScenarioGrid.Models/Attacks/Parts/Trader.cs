using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>An account that holds dollars and tokens and trades them at a venue.</summary>
/// <param name="slot">Slot that names the venue.</param>
/// <param name="isOptional">True if the slot may be left out.</param>
public sealed class Trader(string slot, bool isOptional = false) : Part
{
    /// <summary>Purchases at the venue.</summary>
    public Orders<Usd> Purchases { get; } = new(slot, isOptional);

    /// <summary>Sales at the venue.</summary>
    public Orders<Token> Sales { get; } = new(slot, isOptional);

    /// <summary>Available quote.</summary>
    public Lane<Usd> Cash { get; } = Lane.State<Usd>();

    /// <summary>Total quote, including open orders.</summary>
    [Balance("usd")] public Lane<Usd> TotalCash { get; } = Lane.State<Usd>();

    /// <summary>Available tokens.</summary>
    public Lane<Token> Inventory { get; } = Lane.State<Token>();

    /// <summary>Total tokens, including open orders.</summary>
    [Balance("base")] public Lane<Token> TotalTokens { get; } = Lane.State<Token>();

    /// <summary>Quote received in the tick, from the venue and elsewhere.</summary>
    [Inflow("usd")] public Lane<Usd> Received { get; } = Lane.Output<Usd>();

    /// <summary>Quote paid in the tick, to the venue and elsewhere.</summary>
    [Outflow("usd")] public Lane<Usd> Paid { get; } = Lane.Output<Usd>();

    /// <summary>Tokens bought.</summary>
    [Inflow("base")] public Lane<Token> Bought { get; } = Lane.Output<Token>();

    /// <summary>Tokens sold.</summary>
    [Outflow("base")] public Lane<Token> Sold { get; } = Lane.Output<Token>();

    /// <summary>Sets the initial balances.</summary>
    public void Start(int i, Vec cash, Vec tokens)
    {
        Cash[i] = cash;
        TotalCash[i] = cash;
        Inventory[i] = tokens;
        TotalTokens[i] = tokens;
    }

    /// <summary>Updates the balances with the results of earlier orders.</summary>
    public void Settle(int i)
    {
        (Paid[i], Bought[i], var quoteRefund) = Purchases.Settle(i);
        (Sold[i], Received[i], var baseRefund) = Sales.Settle(i);
        Cash[i] += quoteRefund;
        Inventory[i] += Bought[i] + baseRefund;
        Cash[i] += Received[i];
    }

    /// <summary>Receives a payment from outside the venue.</summary>
    public void Earn(int i, Vec amount)
    {
        Cash[i] += amount;
        Received[i] += amount;
    }

    /// <summary>Makes a payment outside the venue.</summary>
    public void Pay(int i, Vec amount)
    {
        Cash[i] -= amount;
        Paid[i] += amount;
    }

    /// <summary>Sends this tick's orders and pays for their gas.</summary>
    public void Send(int i, Vec spent, Vec sold, Vec gas)
    {
        Purchases.Order[i] = spent;
        Sales.Order[i] = sold;
        Cash[i] -= spent + gas;
        Paid[i] += gas;
        Purchases.Open[i] += spent;
        Inventory[i] -= sold;
        Sales.Open[i] += sold;
    }

    /// <summary>Updates the total balances at the end of the tick.</summary>
    public void Close(int i)
    {
        TotalCash[i] = Cash[i] + Purchases.Open[i];
        TotalTokens[i] = Inventory[i] + Sales.Open[i];
    }
}
