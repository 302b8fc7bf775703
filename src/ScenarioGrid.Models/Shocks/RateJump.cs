using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A jump of the yield that principal tokens are priced by.</summary>
/// <remarks>
/// <code>
/// rateShift(t) = severity rise t/climb                      until the top
/// rateShift(t) = severity rise 2^(-(t - climb)/halfLife)    after it; held where halfLife is 0
/// </code>
/// <para>Source of the defaults: own assumption, after implied yields of stablecoins that earn funding, which went from
/// about 10 to above 30 %/yr within days in 2024 (unverified).</para>
/// </remarks>
[Shock("rate-jump", "market", "rateShift")]
public sealed class RateJump(RateJump.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>What is added to the yield at the top.</summary>
        [Bounds(-2, 10)] public Quantity<PerYear> Rise { get; init; } = new(0.2);

        /// <summary>Time from the onset to the top; 0 is a jump.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> Climb { get; init; } = new(86_400);

        /// <summary>Time in which half of it is taken back; 0 holds it for good.</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> HalfLife { get; init; } = new(1_209_600);
    }

    public override double At(double seconds, double severity) => severity * p.Rise
        * (seconds < p.Climb ? Decay.Ramp(seconds, p.Climb) : Decay.Held(seconds - p.Climb, p.HalfLife));
}
