using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A time in which the price is thrown up and down and comes back each time: the roughness of a crisis whose
/// level another shock tells.</summary>
/// <remarks>
/// <code>
/// whipsaw(t) = severity volatility                             until for
/// whipsaw(t) = severity volatility 2^(-(t - for)/halfLife)     after it; 0 when the half-life is 0
/// </code>
/// <para>It adds to the volatility of the market, and so to what chains and makers answer to. Half of a swing is taken
/// back within the hour: days later the price stands where it would without. A volatility shock lets it go wherever it
/// will instead.</para>
/// <para>Source of the default: ETH 11-13 March 2020, annualised 497 % against 93 % in 2020-2023; other crises in all:
/// 18-19 May 2021 376 %, 5-13 May 2022 160 %, 7-18 June 2022 159 %, 5-10 November 2022 161 %. The half-life is that of
/// the volatility shock.</para>
/// </remarks>
[Shock("whipsaw", "market", "whipsaw")]
public sealed class WhipsawShock(WhipsawShock.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Volatility that swings add to the ordinary one.</summary>
        [Bounds(0, 50)] public Quantity<Volatility> Volatility { get; init; } = new(4.04);

        /// <summary>How long the swings last in full.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(172_800);

        /// <summary>Time in which half of their volatility fades afterwards; 0 ends it at once.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> HalfLife { get; init; } = new(16_000);
    }

    public override double At(double seconds, double severity) =>
        severity * p.Volatility * Decay.Left(seconds - p.For, p.HalfLife);
}
