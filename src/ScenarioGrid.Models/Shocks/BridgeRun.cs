using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A run on a bridge or a rollup, in which many users try to withdraw at once.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// factor(t) = multiple^severity while t &lt; for, then 1
/// </code>
/// <para>
/// The shock multiplies the requested withdrawals. The bridge determines how much of them is paid. If it replays
/// recorded transfers, the shock adds factor - 1 times their mean instead.
/// </para>
/// <para>Source: assumed, not calibrated.</para>
/// </remarks>
/// <example><code>
/// instances:
///   bridge: {kind: multisig-bridge}
/// stress:
///   - {at: 1h, shock: bridge-run, bridge: bridge, multiple: 10, for: 1d}
/// </code></example>
[Shock("bridge-run", "bridge", "outflowMultiple")]
[ShockPhrase(
    "withdrawals from {target} are {size} normal for {for}", Size = "multiple", Scale = SizeScale.Multiple)]
[DefiningMechanism("the end of the surge", "for")]
[MainParameters("multiple", "for")]
public sealed class BridgeRun(BridgeRun.Parameters p) : Shock
{
    private readonly double _logMultiple = LaneMath.Log(p.Multiple);

    public sealed record Parameters
    {
        /// <summary>Requested withdrawals as a multiple of their normal level (assumed, not calibrated).</summary>
        [Bounds(0.01, 10_000)] public Quantity<Number> Multiple { get; init; } = new(10);

        /// <summary>Duration of the run.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(86_400);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.Surge(seconds, severity, _logMultiple, 0, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
