using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A run on a bridge: many want to leave over it at once.</summary>
/// <remarks>
/// <code>
/// multiple(t) = multiple^severity until for, then 1
/// </code>
/// <para>It multiplies what asks to leave; whether it is paid is up to the bridge. Source: own assumption.</para>
/// </remarks>
[Shock("bridge-run", "bridge", "outflowMultiple")]
public sealed class BridgeRun(BridgeRun.Parameters p) : Shock
{
    private readonly double _log = LaneMath.Log(p.Multiple);

    public sealed record Parameters
    {
        /// <summary>Value that asks to leave over the ordinary one (own assumption).</summary>
        [Bounds(0.01, 10_000)] public Quantity<Number> Multiple { get; init; } = new(10);

        /// <summary>How long it lasts.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(86_400);
    }

    public override double At(double seconds, double severity) => Decay.Rush(seconds, severity, _log, 0, p.For);
}
