using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>
/// A simultaneous outage of some servers of a service, caused for example by a region, a provider or a faulty release.
/// </summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// down(t) = min(1, severity * fraction) while t &lt; for, then 0
/// </code>
/// <para>
/// The shock takes down the first servers of the pool. In a pool with several regions, it therefore takes down one
/// region after another.
/// </para>
/// <para>
/// Source: the Arbitrum sequencer was down for 45 minutes on 14 September 2021 and for 78 minutes on 15 December 2023.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   rpc: {kind: service-pool}
/// stress:
///   - {at: 1h, shock: server-outage, service: rpc, fraction: 50 %, for: 45m}
/// </code></example>
[Shock("server-outage", "service", "serversDown")]
[ShockPhrase("{target} loses {size} of its servers for {for}", Size = "fraction")]
[DefiningMechanism("the end of the outage", "for")]
[MainParameters("fraction", "for")]
public sealed class ServerOutage(ServerOutage.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Share of the servers that are down.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Fraction { get; init; } = new(0.5);

        /// <summary>Duration of the outage.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(2700);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.TemporaryShare(seconds, severity, p.Fraction, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
