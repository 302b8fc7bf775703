using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>
/// Ports through which an attacker reads a pool's curve and makes the last swap of a block. For any other venue, they
/// keep their fallbacks and have no effect.
/// </summary>
/// <param name="slot">Slot that names the venue.</param>
public sealed class TargetPool(string slot) : Part
{
    /// <summary>True if the venue is a pool.</summary>
    public FlagLane IsPool { get; } = FlagLane.Input(slot + ".hasClosingSwap?", fallback: false);

    /// <summary>Price to which the shape of the pool's curve refers.</summary>
    public Lane<UsdPerToken> CurveAnchor { get; } = Lane.Input<UsdPerToken>(slot + ".curveAnchor?", fallback: 1);

    /// <summary>Amount by which the shape of the pool's curve is multiplied.</summary>
    public Lane<Usd> CurveScale { get; } = Lane.Input<Usd>(slot + ".curveScale?", fallback: 1);

    /// <summary>Log of the swap's price limit divided by the fair price, or 0 without a swap.</summary>
    public Lane<Number> ClosingMove { get; } = Lane.Push<Number>(slot + ".closingMove?");

    /// <summary>Most tokens that the swap may sell.</summary>
    public Lane<Token> ClosingSell { get; } = Lane.Push<Token>(slot + ".closingSell?");

    /// <summary>Most quote that the swap may spend.</summary>
    public Lane<Usd> ClosingBuy { get; } = Lane.Push<Usd>(slot + ".closingBuy?");

    /// <summary>Share of the tokens offered that the pool took.</summary>
    public Lane<Fraction> ClosingSellFill { get; } = Lane.Input<Fraction>(slot + ".closingSellFill?", fallback: 0);

    /// <summary>Share of the quote offered that the pool took.</summary>
    public Lane<Fraction> ClosingBuyFill { get; } = Lane.Input<Fraction>(slot + ".closingBuyFill?", fallback: 0);

    /// <summary>Average price of the swap.</summary>
    public Lane<UsdPerToken> ClosingPrice { get; } = Lane.Input<UsdPerToken>(slot + ".closingPrice?", fallback: 1);

    /// <summary>Shape of the pool's curve, or null if the venue's reserves or ladders describe it.</summary>
    internal PoolShape? Shape { get; set; }

    /// <summary>Returns the pool's curve.</summary>
    internal PoolCurve? GetCurve(int i) => Shape is null ? null : new PoolCurve(Shape, CurveAnchor[i], CurveScale[i]);

    /// <summary>Turns the orders that a trader has just sent into closing swaps on the given paths.</summary>
    public void SendLast(int i, Trader trader, Mask isClosing, Vec spotMultiple)
    {
        ClosingMove[i] = isClosing.Any ? Vec.Where(isClosing, LaneMath.Log(spotMultiple)) : 0;
        ClosingSell[i] = Vec.Where(isClosing, trader.Sales.Order[i]);
        ClosingBuy[i] = Vec.Where(isClosing, trader.Purchases.Order[i]);
        trader.Sales.Order[i] -= ClosingSell[i];
        trader.Purchases.Order[i] -= ClosingBuy[i];
    }

    /// <summary>Settles a trader's closing swap and its other orders. The unused input is returned.</summary>
    public void Settle(int i, Trader trader)
    {
        trader.Sales.Open[i] -= ClosingSell[i];
        trader.Purchases.Open[i] -= ClosingBuy[i];
        trader.Settle(i);
        var (sold, received) = OrderFill.Compute(isSale: true, ClosingSell[i], ClosingSellFill[i], ClosingPrice[i]);
        var (paid, bought) = OrderFill.Compute(isSale: false, ClosingBuy[i], ClosingBuyFill[i], ClosingPrice[i]);
        trader.Cash[i] += ClosingBuy[i] - paid + received;
        trader.Inventory[i] += ClosingSell[i] - sold + bought;
        trader.Paid[i] += paid;
        trader.Received[i] += received;
        trader.Bought[i] += bought;
        trader.Sold[i] += sold;
    }
}

/// <summary>The curve of a pool for one vector of paths, in dollars and tokens.</summary>
/// <param name="Shape">The shape.</param>
/// <param name="Anchor">The price to which the shape refers.</param>
/// <param name="Scale">The amount by which the shape is multiplied.</param>
internal readonly record struct PoolCurve(PoolShape Shape, Vec Anchor, Vec Scale)
{
    /// <summary>Returns the net quote input and base output between two prices, of which the first is lower.</summary>
    public (Vec Quote, Vec Base) Between(Vec low, Vec high)
    {
        var before = Shape.GetReserves(low / Anchor);
        var after = Shape.GetReserves(high / Anchor);
        return (Vec.Max(after.Quote - before.Quote, 0) * Scale, Vec.Max(before.Base - after.Base, 0) * Scale / Anchor);
    }

    /// <summary>Returns the price after an input of quote (upwards) or base (downwards) with the given value.</summary>
    public Vec GetPriceAfter(Vec price, Mask isUp, Vec value)
    {
        var from = price / Anchor;
        var raised = isUp.Any ? Shape.GetPriceAfterPurchase(from, Vec.Where(isUp, value / Scale)) : from;
        var lowered = isUp.All ? from : Shape.GetPriceAfterSale(from, Vec.Where(!isUp, value / (from * Scale)));
        return Vec.Select(isUp, raised, lowered) * Anchor;
    }
}
