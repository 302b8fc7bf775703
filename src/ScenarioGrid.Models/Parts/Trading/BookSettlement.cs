namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Matches of a book on their way to the chain, where some of them fail.</summary>
/// <remarks>
/// <code>
/// a tick's matches fail with probability
///     1 - (1 - settlementFailure)(1 - 2 Phi(-margin/(s sqrt(settlementLatency)))): the taker keeps its input
/// </code>
/// </remarks>
public sealed class BookSettlement(BookParameters p) : Part
{
    private const double DeviationsMost = 10;

    private readonly double _root = Math.Sqrt(p.SettlementLatency / Tick.YearSeconds);
    private double _kept;

    /// <summary>Value matched in the book whose settlement failed.</summary>
    [Bounds(0)] public Lane<Usd> FailedSettlements { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value matched in the book that is not settled on the chain yet.</summary>
    [Bounds(0)] public Lane<Usd> Unsettled { get; } = Lane.Output<Usd>(0, Over.Max);

    public void Begin(in Tick tick) =>
        _kept = p.SettlementLatency > 0 ? LaneMath.Exp(-tick.Seconds / p.SettlementLatency) : 0;

    /// <summary>Probability that the settlement of this tick's matches fails.</summary>
    public Vec Failure(Vec sigma)
    {
        if (_root == 0)
        {
            return p.SettlementFailure;
        }

        var deviations = p.SettlementMargin / Vec.Max(sigma * _root, 1e-12);

        // 2 Phi(-10) is 2e-23, which 1 does not feel.
        return (deviations > DeviationsMost).All
            ? 1.0 - (1 - p.SettlementFailure)
            : 1 - (1 - p.SettlementFailure) * (1 - 2 * Gaussian.Cdf(-deviations));
    }

    /// <summary>Sends what was matched to the chain.</summary>
    public void Settle(int i, Mask chainIsUp, Vec matched) => Unsettled[i] =
        Vec.Select(chainIsUp, _kept, 1) * Unsettled[i] + (p.SettlementLatency > 0 ? matched : 0);
}
