using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A fall or rise of the price. It is instant and permanent unless fall and recovery are stated.</summary>
/// <remarks>
/// <para>t is the time since the onset:</para>
/// <code>
/// logShift(t) = severity * ln(1 + size) * t/fall   while t &lt; fall
/// logShift(t) = severity * ln(1 + size) * 2^(-(t - fall)/recovery)   afterwards (permanent if recovery is 0)
/// </code>
/// <para>
/// Source of the default size: on 10 October 2025, from 20:50 to 21:30 UTC, ETH fell by 12 to 16 %, BTC by 12 to 14 %,
/// SOL by 31 % and smaller tokens by 70 to 90 %.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
/// stress:
///   - {at: 1h, shock: price-jump, market: eth, size: -30 %, fall: 40m}
/// </code></example>
[Shock("price-jump", "market", "logShift")]
[ShockPhrase(
    "{target} rises by {size}[ in {fall}][ and returns with a half-life of {recovery}]",
    IfNegative = "{target} falls by {size}[ in {fall}][ and recovers with a half-life of {recovery}]",
    Size = "size", Scale = SizeScale.RelativeChange, RequiresSign = true)]
[MainParameters("size", "fall", "recovery")]
public sealed class PriceJump(PriceJump.Parameters p) : Shock
{
    private readonly double _logMove = LaneMath.Log1p(p.Size);

    public sealed record Parameters
    {
        /// <summary>
        /// Relative price change at the extreme of the move. For example, -16 % leaves 84 % of the price. In the
        /// stress schedule, a rise needs its sign, as in +16 %.
        /// </summary>
        [Sourced("ETH, 10 October 2025", IsEstimate = true)]
        [Bounds(-0.999, 100)] public Quantity<Fraction> Size { get; init; } = new(-0.16);

        /// <summary>
        /// Time from the onset to the extreme of the move. 0 means an instantaneous jump. A longer time lets keepers
        /// liquidate on the way down.
        /// </summary>
        [DisplayName("time to the extreme", Zero = "instant")]
        [Bounds(0, 31_536_000)] public Quantity<Second> Fall { get; init; } = new(0);

        /// <summary>Half-life of the recovery of the log price. 0 makes the move permanent.</summary>
        [DisplayName("recovery", Zero = "never")]
        [Bounds(0, 315_360_000)] public Quantity<Second> Recovery { get; init; } = new(0);
    }

    public override double MaxChangePerTick => Decay.MaxLogPriceChangePerTick;

    public override double ValueAt(double seconds, double severity)
    {
        var fall = p.Fall.Value;
        var progress = seconds < fall
            ? Decay.Ramp(seconds, fall)
            : Decay.RemainingOrPermanent(seconds - fall, p.Recovery);
        return severity * _logMove * progress;
    }

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.Fall];
}
