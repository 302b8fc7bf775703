using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A period in which the correlation between markets moves towards 1.</summary>
/// <remarks>
/// <code>
/// w           = min(1, severity * weight) for the duration of the shock, then 0
/// correlation = (1 - w) * normal correlation + w
/// </code>
/// <para>
/// The formula holds only if both markets have the weight w, so apply the shock to both of them.
/// </para>
/// <para>
/// Source of the default: in 2020-2023, the correlation of hourly ETH and BTC returns was 0.837 over all days and 0.865
/// on BTC's worst 5 % of days. This corresponds to a weight of 0.17.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
/// stress:
///   - {at: 1h, shock: correlation, market: eth, weight: 50 %, for: 3d}
/// </code></example>
[Shock("correlation", "market", "correlationStress")]
[ShockPhrase("the correlations of {target} move {size} of the way to 1", Size = "weight")]
[DefiningMechanism("the end of the turbulence", "for")]
[MainParameters("weight", "for")]
public sealed class CorrelationStress(CorrelationStress.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Weight of perfect correlation in the blend with the normal correlation.</summary>
        [Sourced("BTC and ETH, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 1)] public Quantity<Fraction> Weight { get; init; } = new(0.17);

        /// <summary>Duration of the increased correlation.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(259_200);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.TemporaryShare(seconds, severity, p.Weight, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
