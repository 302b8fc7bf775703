using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>The bonding curve of a pool, with its working state for one vector of paths during a tick.</summary>
/// <remarks>
/// A trade of size 0 must leave a path bit-for-bit unchanged, so that the work can be skipped when no path trades.
/// Callers keep trades on a bounded curve within its limits. The fair price is the price on the external market.
/// </remarks>
public interface IPoolCurve
{
    /// <summary>
    /// True if fees are added to the reserves. Otherwise they are paid to the liquidity providers immediately.
    /// </summary>
    static virtual bool KeepsFees => true;

    /// <summary>True if one of the reserves can be exhausted.</summary>
    static virtual bool IsBounded => false;

    /// <summary>True if a swap moves the price through ranges without liquidity, at no cost.</summary>
    static virtual bool HasGaps => false;

    /// <summary>
    /// Number of swaps into which a manipulator divides its push. If the fee stays in the coin that is paid out, one
    /// large swap would refill the reserve that it is meant to drain.
    /// </summary>
    static virtual int SwapsPerPush => 1;

    /// <summary>One minus the fee. It must be set before the first trade.</summary>
    Vec Gamma { get; set; }

    /// <summary>Base held.</summary>
    Vec Base { get; }

    /// <summary>Quote held, in US dollars.</summary>
    Vec Quote { get; }

    /// <summary>Marginal price before the fee, in US dollars per unit of base.</summary>
    Vec Spot { get; }

    /// <summary>Converts a dollar value to base at the spot price.</summary>
    Vec ToBase(Vec value);

    /// <summary>Returns the current depth divided by the initial depth.</summary>
    Vec RelativeDepth();

    /// <summary>
    /// Returns the annual loss-versus-rebalancing at the given volatility, as a share of the pool's value.
    /// </summary>
    Vec LossRate(Vec sigma);

    /// <summary>Multiplies both reserves by a factor, as when providers add or remove liquidity.</summary>
    void Scale(Vec factor);

    /// <summary>
    /// Returns the base input, including the fee, that withdraws the given share of the quote reserve.
    /// </summary>
    Vec SellLimit(double share);

    /// <summary>
    /// Returns the quote input, including the fee, that withdraws the given share of the base reserve.
    /// </summary>
    Vec BuyLimit(double share);

    /// <summary>
    /// Sells base, including the fee. Returns the quote paid out and the value of the fee at the pre-trade spot price.
    /// </summary>
    (Vec Out, Vec Fee) Sell(Vec sold);

    /// <summary>
    /// Spends quote, including the fee. Returns the base paid out and the value of the fee at the pre-trade spot price.
    /// </summary>
    (Vec Out, Vec Fee) Buy(Vec spent);

    /// <summary>Adds the fees on buys and sells that were matched with each other to the reserves.</summary>
    void AddFees(Vec baseFee, Vec quoteFee);

    /// <summary>
    /// Returns the paths on which the fair price is outside the no-arbitrage band [Gamma * Spot, Spot / Gamma].
    /// </summary>
    Mask IsOutsideFeeBand(Vec fair);

    /// <summary>Returns the most profitable arbitrage trade at the fair price.</summary>
    Arbitrage ArbitrageTo(Vec fair);

    /// <summary>Executes the trade on the given paths. Returns the value of its fees at the fair price.</summary>
    Vec Apply(in Arbitrage trade, Mask acts, Vec fair);

    /// <summary>Writes the curve's state, other than its reserves, to the lanes of its venue.</summary>
    void Store(int i);

    /// <summary>Writes the pool's value and the measures that are specific to the curve.</summary>
    void Publish(int i, Vec market);

    /// <summary>Writes the amounts that can be traded before the price reaches each point of the ladder.</summary>
    void PublishLadder(int i);
}

/// <summary>The reserves of a pool that keeps its fees.</summary>
internal struct Reserves(Vec baseAmount, Vec quote)
{
    /// <summary>Share of a reserve that is just below its rounding error.</summary>
    private const double MinRemainingShare = 1e-16;

    public Vec Base = baseAmount;
    public Vec Quote = quote;

    public void Scale(Vec factor)
    {
        Base = Base * factor;
        Quote = Quote * factor;
    }

    public void Add(Vec baseAmount, Vec quote)
    {
        Base += baseAmount;
        Quote += quote;
    }

    /// <summary>Executes an arbitrage trade. Returns the value of the fee on its input at the fair price.</summary>
    public Vec Apply(in Arbitrage trade, Vec gamma, Vec fair)
    {
        // The output of an extreme trade rounds to the whole reserve, which would leave the pool without a price.
        Base = Vec.Max(Base + (trade.BaseIn - trade.BaseOut), MinRemainingShare * Base);
        Quote = Vec.Max(Quote + (trade.QuoteIn - trade.QuoteOut), MinRemainingShare * Quote);
        return (1 - gamma) * (trade.QuoteIn + trade.BaseIn * fair);
    }
}
