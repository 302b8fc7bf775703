using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The curve of a pool, some paths of it while a tick is made.</summary>
/// <remarks>
/// A trade of the amount 0 changes no bit of a path, so that work may be skipped where no path trades. Amounts given to
/// a curve that ends lie within its limits.
/// </remarks>
public interface IPoolCurve
{
    /// <summary>True where fees are added to the reserves; else the providers take them out at once.</summary>
    static virtual bool KeepsFees => true;

    /// <summary>True where the reserves of one side can be used up.</summary>
    static virtual bool IsBounded => false;

    /// <summary>1 - fee; set before the first trade.</summary>
    Vec Gamma { get; set; }

    /// <summary>Base held.</summary>
    Vec Base { get; }

    /// <summary>Quote held, in US dollars.</summary>
    Vec Quote { get; }

    /// <summary>Marginal price before fee, US dollars per base.</summary>
    Vec Spot { get; }

    /// <summary>Base worth a value at the spot.</summary>
    Vec Coins(Vec value);

    /// <summary>Depth over that at the start.</summary>
    Vec Depth();

    /// <summary>Loss to arbitrageurs per year as a share of the value, at a volatility.</summary>
    Vec LossRate(Vec sigma);

    /// <summary>Providers add or take the same share of both reserves.</summary>
    void Scale(Vec factor);

    /// <summary>Base, fee included, that takes a share of the quote held.</summary>
    Vec SellLimit(double share);

    /// <summary>Quote, fee included, that takes a share of the base held.</summary>
    Vec BuyLimit(double share);

    /// <summary>Sells base, fee included; the quote paid out, and the value of the fee at the spot before.</summary>
    (Vec Out, Vec Fee) Sell(Vec sold);

    /// <summary>Spends quote, fee included; the base paid out, and the value of the fee at the spot before.</summary>
    (Vec Out, Vec Fee) Buy(Vec spent);

    /// <summary>Fees of trades that were matched, which stay in the reserves.</summary>
    void Add(Vec baseFee, Vec quoteFee);

    /// <summary>Paths on which the fair price is outside the band [g spot, spot/g].</summary>
    Mask IsOutside(Vec fair);

    /// <summary>The trade that earns most at the fair price.</summary>
    Arbitrage ArbitrageTo(Vec fair);

    /// <summary>Makes the trade on some paths, and none on the others; returns the value of its fees at the fair
    /// price.</summary>
    Vec Apply(in Arbitrage trade, Mask acts, Vec fair);

    /// <summary>Writes state and value of the curve to the lanes of its venue.</summary>
    void Publish(int i, Vec market);
}

/// <summary>What a pool that keeps its fees holds.</summary>
public struct Reserves(Vec coins, Vec quote)
{
    public Vec Base = coins;
    public Vec Quote = quote;

    public void Scale(Vec factor) => (Base, Quote) = (Base * factor, Quote * factor);

    public void Add(Vec coins, Vec quote)
    {
        Base += coins;
        Quote += quote;
    }

    /// <summary>Makes an arbitrage trade; returns the fee on its input at the fair price.</summary>
    public Vec Apply(in Arbitrage trade, Vec gamma, Vec fair)
    {
        Add(trade.BaseIn - trade.BaseOut, trade.QuoteIn - trade.QuoteOut);
        return (1 - gamma) * (trade.QuoteIn + trade.BaseIn * fair);
    }
}
