namespace ScenarioGrid.Models.Shocks;

/// <summary>Somebody takes over a shared host and lies to all who believe it.</summary>
/// <remarks>
/// <code>
/// overtaken(t) = 1 until severity * for, then 0
/// </code>
/// <para>Severity stretches the time until somebody notices. Source: own assumption.</para>
/// </remarks>
[Shock("host-takeover", "host", "overtaken")]
public sealed class HostTakeover(HostTakeover.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>How long nobody notices at severity 1, 2 hours (own assumption).</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(7200);
    }

    public override double At(double seconds, double severity) => seconds < severity * p.For ? 1 : 0;
}
