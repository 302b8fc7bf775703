using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A surge of requests to a service.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// factor(t) = multiple^(severity * min(1, t / ramp)) while t &lt; for, then 1
/// </code>
/// <para>The shock multiplies new requests. Retries add further load.</para>
/// <para>Source: market crashes multiply the traffic of gateways by 5 to 50 (unverified).</para>
/// </remarks>
/// <example><code>
/// instances:
///   rpc: {kind: service-pool}
/// stress:
///   - {at: 1h, shock: traffic-burst, service: rpc, multiple: 5, for: 10m}
/// </code></example>
[Shock("traffic-burst", "service", "loadMultiple")]
[ShockPhrase("traffic to {target} is {size} normal for {for}", Size = "multiple", Scale = SizeScale.Multiple)]
[DefiningMechanism("the end of the surge", "for")]
[MainParameters("multiple", "for", "ramp")]
public sealed class TrafficBurst(TrafficBurst.Parameters p) : Shock
{
    private readonly double _logMultiple = LaneMath.Log(p.Multiple);

    public sealed record Parameters
    {
        /// <summary>Rate of new requests as a multiple of its normal level.</summary>
        [Bounds(0.01, 1000)] public Quantity<Number> Multiple { get; init; } = new(5);

        /// <summary>Duration of the surge, including the ramp-up.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(600);

        /// <summary>Duration of the log-linear ramp-up. 0 means an immediate rise.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> Ramp { get; init; } = new(30);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.Surge(seconds, severity, _logMultiple, p.Ramp, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.Ramp, p.For];
}
