using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Venues.Parts;

/// <summary>On-chain settlement of an order book's matches, which takes time and can fail.</summary>
/// <remarks>
/// <para>
/// A block's matches fail at random, or because the price moves by more than the margin before they settle. The taker
/// then keeps its input. Phi is the standard normal distribution function.
/// </para>
/// <code>
/// P(large move) = 2 * Phi(-settlementMargin / (volatility * sqrt(settlementLatency in years)))
/// P(failure)    = 1 - (1 - settlementFailure) * (1 - P(large move))
/// </code>
/// </remarks>
public sealed class BookSettlement(BookParameters p) : Part
{
    private const double MaxStdDevs = 10;

    private readonly double _sqrtLatency = Math.Sqrt(p.SettlementLatency / Tick.SecondsPerYear);

    /// <summary>Value of the book's matches that have not yet settled on the chain.</summary>
    [Bounds(0)] public Lane<Usd> Unsettled { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Returns the probability that this tick's matches fail to settle, given the annual volatility.</summary>
    public Vec FailureProbability(Vec sigma)
    {
        if (_sqrtLatency == 0)
        {
            return p.SettlementFailure;
        }

        var stdDevs = p.SettlementMargin / Vec.Max(sigma * _sqrtLatency, 1e-12);

        // Beyond 10 standard deviations, P(large move) is below 2e-23 and vanishes when it is subtracted from 1.
        return (stdDevs > MaxStdDevs).All
            ? 1.0 - (1 - p.SettlementFailure)
            : 1 - (1 - p.SettlementFailure) * (1 - 2 * Gaussian.Cdf(-stdDevs));
    }

    /// <summary>
    /// Settles earlier matches while the chain is up, and adds this tick's matches to the unsettled value.
    /// </summary>
    /// <param name="tick">The tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="chainIsUp">Paths on which the chain is up.</param>
    /// <param name="matched">Value matched in the tick.</param>
    /// <param name="blocks">Number of blocks over which the matches are spread, at least 1.</param>
    /// <param name="blockInterval">Time between blocks.</param>
    public void Settle(in Tick tick, int i, Mask chainIsUp, Vec matched, Vec blocks, Vec blockInterval)
    {
        if (p.SettlementLatency == 0)
        {
            return;
        }

        // With this share per step, a match waits settlementLatency on average, and at least one step.
        var step = Vec.Min(blockInterval, tick.Seconds);
        var share = Vec.Min(step / p.SettlementLatency, 1);
        var settled = Recovery.Compound(share, tick.Seconds / step);
        var stillOpen = matched * Vec.Select(blocks > 1, settled / (share * blocks), 1);
        Unsettled[i] = (1 - Vec.Where(chainIsUp, settled)) * Unsettled[i] + stillOpen;
    }
}
