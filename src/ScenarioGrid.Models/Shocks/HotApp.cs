using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A surge in demand for one application on a sharded chain.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// factor(t) = multiple^(severity * min(1, t / ramp)) while t &lt; for, then 1
/// </code>
/// <para>
/// The shock multiplies only the demand for the hot application. If that application normally has a seventh of the
/// traffic, a multiple of 30 raises the demand of the whole chain about fivefold.
/// </para>
/// <para>
/// Source of the default: in the sale of Otherside NFTs on 30 April 2022, one contract drew about 4 to 7 times the
/// normal demand of all of Ethereum for three hours. This is inferred from an average gas price above 800 gwei,
/// assuming a price elasticity of demand of 1/2.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   shards: {kind: sharded-chain}
/// stress:
///   - {at: 1h, shock: hot-app, chain: shards, multiple: 30, for: 3h}
/// </code></example>
[Shock("hot-app", "chain", "hotAppMultiple")]
[ShockPhrase(
    "demand for one application on {target} is {size} normal", Size = "multiple", Scale = SizeScale.Multiple)]
[DefiningMechanism("the end of the surge", "for")]
[MainParameters("multiple", "for", "ramp")]
public sealed class HotApp(HotApp.Parameters p) : Shock
{
    private readonly double _logMultiple = LaneMath.Log(p.Multiple);

    public sealed record Parameters
    {
        /// <summary>Demand for the application as a multiple of its normal level.</summary>
        [Bounds(0.01, 10_000)] public Quantity<Number> Multiple { get; init; } = new(30);

        /// <summary>Duration of the surge, including the ramp-up.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(10_800);

        /// <summary>Duration of the log-linear ramp-up. 0 means an immediate rise.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> Ramp { get; init; } = new(300);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.Surge(seconds, severity, _logMultiple, p.Ramp, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.Ramp, p.For];
}
