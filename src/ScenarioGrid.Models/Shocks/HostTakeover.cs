namespace ScenarioGrid.Models.Shocks;

/// <summary>A compromise of a shared host, which then reports false data to all systems that depend on it.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// compromised(t) = 1 while t &lt; severity * for, then 0
/// </code>
/// <para>Severity scales the time until the compromise is detected.</para>
/// <para>Source: assumed, not calibrated.</para>
/// </remarks>
/// <example><code>
/// instances:
///   cloud: {kind: shared-host}
/// stress:
///   - {at: 1h, shock: host-takeover, host: cloud, for: 2h}
/// </code></example>
[Shock("host-takeover", "host", "compromised")]
[ShockPhrase("{target} is compromised for {size}", Size = "for")]
[DefiningMechanism("the end of the compromise", "for")]
[MainParameters("for")]
public sealed class HostTakeover(HostTakeover.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Time until the compromise is detected at severity 1 (assumed, not calibrated).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(7200);
    }

    public override double ValueAt(double seconds, double severity) => seconds < severity * p.For ? 1 : 0;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [severity * p.For];
}
