using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A jump in the yield at which principal tokens are priced.</summary>
/// <remarks>
/// <para>t is the time since the onset:</para>
/// <code>
/// rateShift(t) = severity * rise * t / riseTime   while t &lt; riseTime
/// rateShift(t) = severity * rise * 2^(-(t - riseTime) / halfLife)   afterwards (permanent if halfLife is 0)
/// </code>
/// <para>
/// Source of the defaults: assumed, not calibrated. They resemble the implied yields of stablecoins that earn the
/// funding rate of perpetual futures, which rose from about 10 % to above 30 % within days in 2024 (unverified).
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   pt: {kind: principal-token-market}
/// stress:
///   - {at: 1h, shock: rate-jump, market: pt, rise: 20 %/yr, riseTime: 6h}
/// </code></example>
[Shock("rate-jump", "market", "rateShift")]
[ShockPhrase(
    "the yield of {target} rises by {size}", IfNegative = "the yield of {target} falls by {size}", Size = "rise")]
[MainParameters("rise", "riseTime", "halfLife")]
public sealed class RateJump(RateJump.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Increase of the yield at the peak.</summary>
        [Bounds(-2, 10)] public Quantity<PerYear> Rise { get; init; } = new(0.2);

        /// <summary>Time from the onset to the peak. 0 means an instantaneous jump.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> RiseTime { get; init; } = new(86_400);

        /// <summary>Half-life with which the increase decays after the peak. 0 makes it permanent.</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> HalfLife { get; init; } = new(0);
    }

    public override double ValueAt(double seconds, double severity)
    {
        var progress = seconds < p.RiseTime
            ? Decay.Ramp(seconds, p.RiseTime)
            : Decay.RemainingOrPermanent(seconds - p.RiseTime, p.HalfLife);
        return severity * p.Rise * progress;
    }

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.RiseTime];
}
