using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A jump in the yield at which principal tokens are priced.</summary>
/// <remarks>
/// <code>
/// rateShift(t) = severity rise t/climb                      while t &lt; climb
/// rateShift(t) = severity rise 2^(-(t - climb)/halfLife)    afterwards (permanent if halfLife is 0)
/// </code>
/// <para>
/// Source of the defaults: assumed, not calibrated. They resemble the implied yields of stablecoins that earn funding,
/// which rose from about 10 to above 30 %/yr within days in 2024 (unverified).
/// </para>
/// </remarks>
[Shock("rate-jump", "market", "rateShift")]
public sealed class RateJump(RateJump.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Increase of the yield at the peak.</summary>
        [Bounds(-2, 10)] public Quantity<PerYear> Rise { get; init; } = new(0.2);

        /// <summary>Time from the onset to the peak. 0 means an instantaneous jump.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> RiseTime { get; init; } = new(86_400);

        /// <summary>Half-life with which the increase decays after the peak. 0 makes it permanent.</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> HalfLife { get; init; } = new(1_209_600);
    }

    public override double ValueAt(double seconds, double severity) => severity * p.Rise
        * (seconds < p.RiseTime
            ? Decay.Ramp(seconds, p.RiseTime) : Decay.RemainingOrPermanent(seconds - p.RiseTime, p.HalfLife));
}
