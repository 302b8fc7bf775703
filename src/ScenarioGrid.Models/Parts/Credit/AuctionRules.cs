namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>How the price of a Dutch auction falls.</summary>
public enum AuctionPrice
{
    /// <summary>By a factor in steps: top cut^floor(t / step).</summary>
    Stair,

    /// <summary>On a straight line to nothing: top (1 - t / tau).</summary>
    Linear,

    /// <summary>By the same factor, but evenly: top cut^(t / step).</summary>
    Exponential,
}

/// <summary>Prices and fills of Maker's Dutch and English auctions.</summary>
/// <remarks>
/// <para>Source: dss, abaci.sol (StairstepExponentialDecrease, LinearDecrease, ExponentialDecrease), clip.sol and
/// flip.sol (tend, dent); where an English auction ends: own derivation.</para>
/// </remarks>
public static class AuctionRules
{
    /// <summary>Price of a Dutch auction some seconds after its start.</summary>
    public static Vec PriceAt(AuctionPrice form, Vec top, Vec seconds, double cut, double step, double line) =>
        form switch
        {
            AuctionPrice.Stair => top * LaneMath.Pow(cut, Vec.Floor(seconds / step)),
            AuctionPrice.Linear => top * Vec.Max(1 - seconds / line, 0),
            _ => top * LaneMath.Pow(cut, seconds / step),
        };

    /// <summary>What a bid of so many tokens gets at the price of a Dutch auction.</summary>
    public static (Vec Taken, Vec Paid) Take(ref Vec tab, ref Vec lot, Vec amount, Vec price, Vec dust)
    {
        var slice = Vec.Min(lot, amount);
        var owes = Vec.Min(slice * price, tab);
        var leavesDust = (owes < tab) & (slice < lot) & (tab - owes < dust);
        owes = Vec.Select(leavesDust, Vec.Max(tab - dust, 0), owes);
        var isWhole = Vec.Equal(owes, tab);
        var taken = Vec.Select(isWhole | leavesDust, Vec.Min(owes / price, lot), slice);
        tab = Vec.Where(!isWhole, tab - owes);
        lot = Vec.Max(lot - taken, 0);
        return (taken, owes);
    }

    /// <summary>How an English auction ends: bids rise up to the tab, then they ask for less of the lot, until the
    /// runner-up has no answer left.</summary>
    public static (Vec Taken, Vec Paid) Settle(Vec tab, Vec lot, Vec value, double step)
    {
        var worth = value * lot;
        var paid = Vec.Select(worth < tab, worth / step, tab);
        return (Vec.Where(value > 0, Vec.Min(lot, paid * step / value)), paid);
    }
}
