namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Price decay function of a Dutch auction.</summary>
public enum AuctionPriceDecay
{
    /// <summary>Stair-step exponential decay: top cut^floor(t / step).</summary>
    Stair,

    /// <summary>Linear decay to zero: top (1 - t / tau).</summary>
    Linear,

    /// <summary>Continuous exponential decay: top cut^(t / step).</summary>
    Exponential,
}

/// <summary>Prices and fills of Maker's Dutch and English auctions.</summary>
/// <remarks>
/// <para>
/// Source: dss, abaci.sol (StairstepExponentialDecrease, LinearDecrease, ExponentialDecrease), clip.sol and flip.sol
/// (tend, dent). The closing price of an English auction is derived for this model.
/// </para>
/// </remarks>
internal static class AuctionRules
{
    /// <summary>Returns the price of a Dutch auction at a given time after its start.</summary>
    public static Vec PriceAt(AuctionPriceDecay form, Vec top, Vec seconds, double cut, double step, double tau) =>
        form switch
        {
            AuctionPriceDecay.Stair => top * LaneMath.Pow(cut, Vec.Floor(seconds / step)),
            AuctionPriceDecay.Linear => top * Vec.Max(1 - seconds / tau, 0),
            _ => top * LaneMath.Pow(cut, seconds / step),
        };

    /// <summary>
    /// Fills a bid for a number of tokens at the current price of a Dutch auction, and reduces the tab (the amount
    /// still to raise) and the lot (the collateral on sale).
    /// </summary>
    public static (Vec Taken, Vec Paid) Take(ref Vec tab, ref Vec lot, Vec amount, Vec price, Vec dust)
    {
        var slice = Vec.Min(lot, amount);
        var payment = Vec.Min(slice * price, tab);
        var leavesDust = (payment < tab) & (slice < lot) & (tab - payment < dust);
        payment = Vec.Select(leavesDust, Vec.Max(tab - dust, 0), payment);
        var coversTab = Vec.Equal(payment, tab);
        var taken = Vec.Select(coversTab | leavesDust, Vec.Min(payment / price, lot), slice);
        tab = Vec.Where(!coversTab, tab - payment);
        lot = Vec.Max(lot - taken, 0);
        return (taken, payment);
    }

    /// <summary>
    /// Computes the outcome of an English auction. Bids first rise to the tab and then compete by accepting less of the
    /// lot, until the runner-up can no longer outbid the leader.
    /// </summary>
    public static (Vec Taken, Vec Paid) Settle(Vec tab, Vec lot, Vec value, double step)
    {
        var lotValue = value * lot;
        var paid = Vec.Select(lotValue < tab, lotValue / step, tab);
        return (Vec.Where(value > 0, Vec.Min(lot, paid * step / value)), paid);
    }
}
