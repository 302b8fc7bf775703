using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>
/// A temporary outage of validators, caused by a bug in their client software or a failure of their hosting provider.
/// </summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// offline(t) = min(1, severity * share) while t &lt; for, then 0
/// </code>
/// <para>
/// Source: on 11 and 12 May 2023, about 60 % of Ethereum's attestations were missing, first for 25 minutes and then for
/// about an hour.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   stake: {kind: validator-stake, market: eth}
/// stress:
///   - {at: 1h, shock: validators-offline, stake: stake, share: 40 %, for: 1h}
/// </code></example>
[Shock("validators-offline", "stake", "offline")]
[ShockPhrase("{size} of {target} goes offline for {for}", Size = "share")]
[DefiningMechanism("the end of the outage", "for")]
[MainParameters("share", "for")]
public sealed class ValidatorsOffline(ValidatorsOffline.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Share of the stake that is offline.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Share { get; init; } = new(0.6);

        /// <summary>Duration of the outage.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(3600);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.TemporaryShare(seconds, severity, p.Share, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
