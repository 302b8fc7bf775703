using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>Validators who are offline for a while: an error of their software, or of those who host them.</summary>
/// <remarks>
/// <code>
/// offline(t) = severity share until for, then 0
/// </code>
/// <para>Source: Ethereum, 11 and 12 May 2023: about 60 % of the votes were missing, for 25 minutes and for about an
/// hour.</para>
/// </remarks>
[Shock("validators-offline", "stake", "offline")]
public sealed class ValidatorsOffline(ValidatorsOffline.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Share of the stake.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Share { get; init; } = new(0.6);

        /// <summary>How long it lasts.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(3600);
    }

    public override double At(double seconds, double severity) => Decay.Share(seconds, severity, p.Share, p.For);
}
