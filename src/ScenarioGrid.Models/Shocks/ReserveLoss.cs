using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A loss of part of a stablecoin's reserve, which is permanent unless a duration is stated.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// available reserve = reserve * (1 - min(1, severity * fraction)) while t &lt; for, then the full reserve
/// </code>
/// <para>
/// Source of the default: from 10 to 13 March 2023, 3.3 billion of USDC's reserve of about 40 billion dollars was held
/// at a failed bank. The deposits were guaranteed after about 60 hours.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   usdc: {kind: peg-market}
/// stress:
///   - {at: 1h, shock: reserve-loss, market: usdc, fraction: 8 %, for: 2d}
/// </code></example>
[Shock("reserve-loss", "market", "reserveLoss")]
[ShockPhrase("{target} loses {size} of its reserve[ for {for}]", Size = "fraction")]
[MainParameters("fraction", "for")]
public sealed class ReserveLoss(ReserveLoss.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Share of the reserve that is unavailable.</summary>
        [Sourced("USDC, March 2023", IsEstimate = true)]
        [Bounds(0, 1)] public Quantity<Fraction> Fraction { get; init; } = new(0.0825);

        /// <summary>Time until the reserve is restored. With none, it never is.</summary>
        [Bounds(1, 31_536_000, AllowsNone = true)] public Quantity<Second> For { get; init; } = new(Quantity.None);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.TemporaryShare(seconds, severity, p.Fraction, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => p.For.IsNone ? [] : [p.For];
}
