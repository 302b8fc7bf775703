namespace ScenarioGrid.Models.Formulas.Fees;

/// <summary>
/// The first-price auction for block space that preceded EIP-1559. Each transaction pays its own bid, and a block holds
/// the equivalent of one EIP-1559 gas target.
/// </summary>
/// <remarks>
/// <para>
/// A slot is one block interval, and p is the share of slots that carry a block. Gas is measured in multiples of one
/// block's gas target. The first block of a tick also clears the backlog, which built up at the previous price. Outbid
/// transactions leave, so a backlog only grows while the chain is halted.
/// </para>
/// <code>
/// new demand            = demand * (previous price / reference)^(-demandElasticity)
/// price of first block  = previous price * ((new demand + backlog) / p)^(1 / demandElasticity)
/// price of later blocks = reference * (demand / p)^(1 / demandElasticity)
/// backlog after a halted slot = (new demand + backlog) * keep
/// </code>
/// <para>Source: derived for this project. See <see cref="Bids"/> for the probability that a bid is included.</para>
/// </remarks>
/// <param name="demandElasticity">Price elasticity of the demand for gas, positive.</param>
/// <param name="reference">Price at which demand is specified, in gwei.</param>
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
        var newDemand = demand * LaneMath.Pow(state.Fee / reference, -demandElasticity);
        var kept = LaneMath.Exp(_logKeep * slots);
        var backlogIfHalted = state.Waiting * kept + newDemand * (keep * (1 - kept) / (1 - keep));
        var blocks = Vec.Select(hasBlocks, proposing, 1);
        var firstPrice = ClearingPrice(state.Fee, (newDemand + state.Waiting) / blocks);
        var steadyPrice = ClearingPrice(reference, demand / blocks);
        var firstDemand = (newDemand + state.Waiting) * LaneMath.Pow(firstPrice / state.Fee, -demandElasticity);
        var steadyDemand = demand * LaneMath.Pow(steadyPrice / reference, -demandElasticity);
        var firstUsed = Vec.Min(firstDemand, proposing);
        var steadyUsed = Vec.Min(steadyDemand, proposing);
        state.Used = Vec.Where(hasBlocks, firstUsed + (slots - 1) * steadyUsed);
        state.Paid = Vec.Where(hasBlocks, firstPrice * firstUsed + (slots - 1) * (steadyPrice * steadyUsed));
        state.Demanded = Vec.Select(hasBlocks, state.Used, state.Waiting + slots * newDemand);
        state.Dropped = Vec.Where(!hasBlocks, state.Demanded - backlogIfHalted);
        state.Fee = Vec.Select(hasBlocks, slots > 1 ? steadyPrice : firstPrice, state.Fee);
        state.PeakFee = Vec.Select(hasBlocks, Vec.Max(firstPrice, state.Fee), state.Fee);
        state.Waiting = Vec.Where(!hasBlocks, backlogIfHalted);
    }

    /// <summary>
    /// Returns the price at which demand equals capacity, given their ratio at a starting price. The result is at least
    /// the minimum fee.
    /// </summary>
    private Vec ClearingPrice(Vec from, Vec ratio) =>
        Vec.Max(from * LaneMath.Pow(Vec.Max(ratio, MinDemand), 1 / demandElasticity), FeeMarket.ProtocolMinFee);
}
