namespace ScenarioGrid.Models.Shocks;

/// <summary>Whatever can be halted stands still for a while: a lending market, a venue, an oracle, a bridge.</summary>
/// <remarks>
/// <code>
/// halted(t) = 1 until severity * for, then 0
/// </code>
/// <para>Severity stretches the pause, as there is no half one. Source: own assumption.</para>
/// </remarks>
[Shock("pause", "target", "halted")]
public sealed class Pause(Pause.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>How long it stands still at severity 1, 4 hours (own assumption).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(14_400);
    }

    public override double At(double seconds, double severity) => seconds < severity * p.For ? 1 : 0;
}
