namespace ScenarioGrid.Models.Formulas.Fees;

/// <summary>
/// The first-price auction for block space that preceded EIP-1559. Each transaction pays its own bid, and a block holds
/// the equivalent of one EIP-1559 gas target.
/// </summary>
/// <remarks>
/// <para>Gas is measured in multiples of one block's gas target, and p is the share of slots that carry a block.</para>
/// <code>
/// d (g/b0)^-e + Q (g/g0)^-e = p           the first block clears the backlog Q that built up at the price g0
/// d (g/b0)^-e = p                         all later blocks: g = b0 (d/p)^(1/e)
/// Q' = (d (g/b0)^-e + Q) keep             per slot during a halt; otherwise outbid transactions leave and Q' = 0
/// </code>
/// <para>Source: derived for this project. See <see cref="Bids"/> for the probability that a bid is included.</para>
/// </remarks>
/// <param name="demandElasticity">The exponent e.</param>
/// <param name="reference">The price b0 in gwei.</param>
/// <param name="keep">Share of the backlog that is still waiting after a slot; below 1.</param>
internal sealed class FirstPriceMarket(double demandElasticity, double reference, double keep)
{
    private const double MinDemand = 1e-12;

    private readonly double _logKeep = LaneMath.Log(keep);

    /// <summary>
    /// Clears the slots of a tick and sets the totals of the state. <see cref="FeeMarket.State.DemandFactor"/> is not
    /// used.
    /// </summary>
    /// <param name="state">State to update. Its fee is the lowest price that is included.</param>
    /// <param name="slots">Number of slots, at least 1.</param>
    /// <param name="demand">Demand at the reference price, in gas targets per slot.</param>
    /// <param name="proposing">Share of slots with a block; 0 in a halt.</param>
    public void Clear(ref FeeMarket.State state, int slots, Vec demand, Vec proposing)
    {
        var hasBlocks = proposing > 0;
        var willing = demand * LaneMath.Pow(state.Fee / reference, -demandElasticity);
        var kept = LaneMath.Exp(_logKeep * slots);
        var halted = state.Waiting * kept + willing * (keep * (1 - kept) / (1 - keep));
        var blocks = Vec.Select(hasBlocks, proposing, 1);
        var first = ClearingPrice(state.Fee, (willing + state.Waiting) / blocks);
        var steady = ClearingPrice(reference, demand / blocks);
        var firstDemand = (willing + state.Waiting) * LaneMath.Pow(first / state.Fee, -demandElasticity);
        var steadyDemand = demand * LaneMath.Pow(steady / reference, -demandElasticity);
        var firstUsed = Vec.Min(firstDemand, proposing);
        var steadyUsed = Vec.Min(steadyDemand, proposing);
        state.Used = Vec.Where(hasBlocks, firstUsed + (slots - 1) * steadyUsed);
        state.Paid = Vec.Where(hasBlocks, first * firstUsed + (slots - 1) * (steady * steadyUsed));
        state.Demanded = Vec.Select(hasBlocks, state.Used, state.Waiting + slots * willing);
        state.Dropped = Vec.Where(!hasBlocks, state.Demanded - halted);
        state.Fee = Vec.Select(hasBlocks, slots > 1 ? steady : first, state.Fee);
        state.Waiting = Vec.Where(!hasBlocks, halted);
    }

    /// <summary>
    /// Returns the price at which demand equals capacity, given their ratio at a starting price. The result is at least
    /// the minimum fee.
    /// </summary>
    private Vec ClearingPrice(Vec from, Vec ratio) =>
        Vec.Max(from * LaneMath.Pow(Vec.Max(ratio, MinDemand), 1 / demandElasticity), FeeMarket.ProtocolMinFee);
}
