namespace ScenarioGrid.Models.Shocks;

/// <summary>A fault that makes a price oracle wrong by a given share for a given time.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// priceMultiple(t) = (1 + size)^severity while t &lt; for, then 1
/// </code>
/// <para>
/// The shock multiplies the price that the oracle would otherwise publish. The market does not move. The false price
/// is valid and passes the oracle's guards, and only the oracle's maxHourlyChange slows it down. To test the guards of
/// a <c>composite-oracle</c>, apply the shock to one of its sources.
/// </para>
/// <para>
/// Source of the default size: on 26 November 2020, Compound's oracle priced DAI at about 1.30 USD, and about 89M USD
/// were liquidated. The duration is assumed, not calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
/// stress:
///   - {at: 1h, shock: oracle-error, oracle: feed, size: 30 %, for: 1h}
/// </code></example>
[Shock("oracle-error", "oracle", "priceMultiple")]
[ShockPhrase(
    "{target} reads {size} too high for {for}", IfNegative = "{target} reads {size} too low for {for}", Size = "size",
    Scale = SizeScale.RelativeChange)]
[DefiningMechanism("the end of the fault", "for")]
[MainParameters("size", "for")]
public sealed class OracleError(OracleError.Parameters p) : Shock
{
    private readonly double _logMultiple = LaneMath.Log1p(p.Size);

    public sealed record Parameters
    {
        /// <summary>Relative error of the price. For example, -20 % publishes 80 % of the correct price.</summary>
        [Bounds(-0.999999, 1e6)] public Quantity<Fraction> Size { get; init; } = new(0.3);

        /// <summary>Duration of the fault (assumed, not calibrated). 0 means no fault.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(3600);
    }

    public override double ValueAt(double seconds, double severity) =>
        seconds < p.For ? LaneMath.Exp(severity * _logMultiple) : 1;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
