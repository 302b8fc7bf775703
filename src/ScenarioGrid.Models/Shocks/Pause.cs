namespace ScenarioGrid.Models.Shocks;

/// <summary>
/// A temporary halt of any component that can be paused, such as a lending market, a venue, an oracle or a bridge.
/// </summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// halted(t) = 1 while t &lt; severity * for, then 0
/// </code>
/// <para>Severity scales the duration, because a component cannot be partly paused.</para>
/// <para>Source: assumed, not calibrated.</para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
/// stress:
///   - {at: 1h, shock: pause, target: pool, for: 4h}
/// </code></example>
[Shock("pause", "target", "halted")]
[ShockPhrase("{target} is paused for {size}", Size = "for")]
[DefiningMechanism("the end of the pause", "for")]
[MainParameters("for")]
public sealed class Pause(Pause.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Duration of the pause at severity 1 (assumed, not calibrated).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(14_400);
    }

    public override double ValueAt(double seconds, double severity) => seconds < severity * p.For ? 1 : 0;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [severity * p.For];
}
