using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Formulas.Fees;

/// <summary>
/// The EIP-1559 base fee and the transaction backlog of a chain, simulated slot by slot under demand that falls as the
/// fee rises.
/// </summary>
/// <remarks>
/// <para>
/// A slot is one block interval, and p is the share of slots that carry a block. Gas is measured in multiples of one
/// block's gas target. In each slot:
/// </para>
/// <code>
/// demanded    = demand * (fee / reference)^(-demandElasticity) + backlog
/// used        = min(elasticity * p, demanded)
/// new fee     = max(fee * (1 + (used - p) / denominator), feeMin)
/// new backlog = (demanded - used) * min(1, (new fee / fee)^(-demandElasticity)) * keep
/// </code>
/// <para>Unserved demand that does not enter the backlog is dropped.</para>
/// <para>
/// Ticks of up to <see cref="MaxExactSlots"/> slots simulate every slot. In longer ticks, a path with no backlog whose
/// usage is within 0.5 % of the target covers its remaining slots in one step. Near equilibrium, each slot multiplies
/// the distance between usage and target by about 1 - demandElasticity * p / denominator, which gives the fee to 1e-4.
/// A path that stays at the minimum fee is also advanced in one step.
/// </para>
/// <para>
/// Source: EIP-1559 without the rounding to whole wei. The demand and backlog equations were derived for this project.
/// </para>
/// </remarks>
/// <param name="elasticity">Gas limit divided by gas target.</param>
/// <param name="denominator">Base fee change denominator, at least 8 times (elasticity - 1).</param>
/// <param name="demandElasticity">Price elasticity of the demand for gas, positive.</param>
/// <param name="reference">Fee at which demand is specified, in gwei.</param>
/// <param name="keep">Share of the backlog that is still waiting after a slot.</param>
/// <param name="feeMin">Minimum base fee in gwei, at least <see cref="ProtocolMinFee"/>.</param>
internal sealed class FeeMarket(
    double elasticity, double denominator, double demandElasticity, double reference, double keep,
    double feeMin = FeeMarket.ProtocolMinFee)
{
    /// <summary>Largest number of slots per tick for which every slot is simulated.</summary>
    public const int MaxExactSlots = 25;

    /// <summary>
    /// The protocol's minimum base fee in gwei. Its integer arithmetic cannot lower a fee that is below 8 wei.
    /// </summary>
    public const double ProtocolMinFee = 7e-9;

    private const double EquilibriumTolerance = 0.005;
    private const double MinDemand = 1e-12;

    private readonly double[] _series = PowerSeries.ComputeCoefficients(-demandElasticity);
    private readonly double _maxDemandFactor = LaneMath.Pow(feeMin / reference, -demandElasticity);
    private readonly double _step = 1 / denominator;

    /// <summary>State of a vector of paths, with their totals over the slots of a tick.</summary>
    public struct State
    {
        /// <summary>Base fee in gwei.</summary>
        public Vec Fee;

        /// <summary>Demand at the current fee, relative to demand at the reference fee.</summary>
        public Vec DemandFactor;

        /// <summary>Gas in the backlog.</summary>
        public Vec Waiting;

        /// <summary>Highest fee of any block in the tick. Only <see cref="FirstPriceMarket"/> sets it.</summary>
        public Vec PeakFee;

        /// <summary>Total gas used.</summary>
        public Vec Used;

        /// <summary>Total gas demanded.</summary>
        public Vec Demanded;

        /// <summary>Total of gas used times base fee.</summary>
        public Vec Paid;

        /// <summary>
        /// Gas demanded that was neither used nor added to the backlog. Of the methods of this class, only
        /// <see cref="ClearWithFastForward"/> counts it.
        /// </summary>
        public Vec Dropped;
    }

    /// <summary>Returns the equilibrium state, in which demand equals the gas target and there is no backlog.</summary>
    /// <param name="demand">Demand at the reference fee, in gas targets per slot; at least 0.</param>
    public State Equilibrium(Vec demand)
    {
        var positiveDemand = Vec.Max(demand, MinDemand);
        return new State
        {
            Fee = Vec.Max(reference * LaneMath.Pow(positiveDemand, 1 / demandElasticity), feeMin),
            DemandFactor = Vec.Min(1 / positiveDemand, _maxDemandFactor),
        };
    }

    /// <summary>Clears the slots of a tick.</summary>
    /// <param name="state">State to update. Its totals must be 0 on entry.</param>
    /// <param name="slots">Number of slots, at least 1.</param>
    /// <param name="demand">Demand at the reference fee, in gas targets per slot.</param>
    /// <param name="proposing">Share of slots with a block; 0 in a halt.</param>
    public void Clear(ref State state, int slots, Vec demand, Vec proposing)
    {
        if (slots > MaxExactSlots)
        {
            ClearWithFastForward(ref state, slots, demand, proposing);
            return;
        }

        var fee = state.Fee;
        var demandFactor = state.DemandFactor;
        var waiting = state.Waiting;
        Vec used = 0;
        Vec totalDemanded = 0;
        Vec paid = 0;
        for (var slot = 0; slot < slots; slot++)
        {
            var feeBefore = fee;
            ClearSlot(ref fee, ref demandFactor, ref waiting, demand, proposing, out var filled, out var demanded);
            used += filled;
            totalDemanded += demanded;
            paid += feeBefore * filled;
        }

        state.Fee = fee;
        state.DemandFactor = demandFactor;
        state.Waiting = waiting;
        state.Used = used;
        state.Demanded = totalDemanded;
        state.Paid = paid;
    }

    /// <summary>Clears the slots of a tick. A path near equilibrium covers its remaining slots in one step.</summary>
    /// <inheritdoc cref="Clear"/>
    public void ClearWithFastForward(ref State state, int slots, Vec demand, Vec proposing)
    {
        var running = proposing >= 0;
        var slotsLeft = Vec.Zero;
        var hasBlocks = proposing > 0;
        for (var slot = 1; slot <= slots && running.Any; slot++)
        {
            var fee = state.Fee;
            var demandFactor = state.DemandFactor;
            var waiting = state.Waiting;
            ClearSlot(ref fee, ref demandFactor, ref waiting, demand, proposing, out var filled, out var demanded);

            // Usage that is near the target only because a backlog was cleared does not indicate equilibrium.
            var noBacklog = Vec.Equal(state.Waiting + waiting, 0) & running & hasBlocks;
            var atMinFee = noBacklog & Vec.Equal(fee, feeMin) & Vec.Equal(state.Fee, feeMin);
            if (atMinFee.Any)
            {
                var skippedSlots = Vec.Where(atMinFee, slots - slot);
                state.Used += filled * skippedSlots;
                state.Demanded += demanded * skippedSlots;
                state.Paid += fee * filled * skippedSlots;
            }

            state.Used += Vec.Where(running, filled);
            state.Demanded += Vec.Where(running, demanded);
            state.Paid += Vec.Where(running, state.Fee * filled);
            state.Dropped += Vec.Where(running, demanded - filled - waiting);
            state.Fee = Vec.Select(running, fee, state.Fee);
            state.DemandFactor = Vec.Select(running, demandFactor, state.DemandFactor);
            state.Waiting = Vec.Select(running, waiting, state.Waiting);
            var isNearEquilibrium = noBacklog & (Vec.Abs(filled - proposing) <= EquilibriumTolerance * proposing);
            slotsLeft = Vec.Select(isNearEquilibrium, slots - slot, slotsLeft);
            running &= !(isNearEquilibrium | atMinFee);
        }

        SkipRemainingSlots(ref state, slotsLeft, demand, proposing);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ClearSlot(
        ref Vec fee, ref Vec demandFactor, ref Vec waiting, Vec demand, Vec proposing, out Vec filled, out Vec demanded)
    {
        demanded = Vec.Fma(demand, demandFactor, waiting);
        filled = Vec.Min(proposing * elasticity, demanded);
        var feeChange = (filled - proposing) * _step;
        var demandChange = PowerSeries.Evaluate(_series, feeChange);
        fee = Vec.Max(Vec.Fma(fee, feeChange, fee), feeMin);
        demandFactor = Vec.Min(demandFactor * demandChange, _maxDemandFactor);
        waiting = (demanded - filled) * Vec.Min(demandChange, 1) * keep;
    }

    /// <summary>Advances the paths that are near equilibrium through their remaining slots in one step.</summary>
    private void SkipRemainingSlots(ref State state, Vec slotsLeft, Vec demand, Vec proposing)
    {
        var skips = slotsLeft > 0;
        if (skips.None)
        {
            return;
        }

        var convergenceRate = proposing * (demandElasticity * _step);
        var remainingShare = LaneMath.Pow(1 - convergenceRate, slotsLeft);
        var usage = demand * state.DemandFactor / proposing;
        var ratio = (1 + (usage - 1) * remainingShare) / usage;
        var fee = state.Fee * LaneMath.Pow(ratio, -1 / demandElasticity);

        // Usage approaches the target, and the fee its equilibrium, geometrically. These are the sums of both series.
        var geometricSum = (1 - remainingShare) / convergenceRate;
        var surplus = (usage - 1) * geometricSum;
        var used = proposing * (slotsLeft + surplus);
        var equilibriumFee = (fee - state.Fee * remainingShare) / (1 - remainingShare);
        var paid = proposing
            * (equilibriumFee * (slotsLeft + surplus) + (state.Fee - equilibriumFee) * geometricSum);
        state.Used += Vec.Where(skips, used);
        state.Demanded += Vec.Where(skips, used);
        state.Paid += Vec.Where(skips, paid);
        state.Fee = Vec.Select(skips, Vec.Max(fee, feeMin), state.Fee);
        var demandFactor = Vec.Min(state.DemandFactor * ratio, _maxDemandFactor);
        state.DemandFactor = Vec.Select(skips, demandFactor, state.DemandFactor);
    }
}
