using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>
/// A period of large, mean-reverting price swings. It adds the short-term volatility of a crisis whose price level is
/// set by another shock.
/// </summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the time until the shock starts to fade:</para>
/// <code>
/// whipsaw(t) = severity * volatility   while t &lt; for
/// whipsaw(t) = severity * volatility * 2^(-(t - for)/halfLife)   afterwards (0 if halfLife is 0)
/// </code>
/// <para>
/// The shock adds to the volatility of the market, to which chains and market makers react. Half of each swing reverts
/// within an hour, so the price a few days later is unaffected. In contrast, a volatility shock has a lasting effect on
/// the price.
/// </para>
/// <para>
/// Source of the default: the annualised volatility of ETH was 497 % on 11-13 March 2020, compared with 93 % in
/// 2020-2023. In other crises, total volatility was 376 % (18-19 May 2021), 160 % (5-13 May 2022), 159 % (7-18 June
/// 2022) and 161 % (5-10 November 2022). The half-life is the same as for the volatility shock.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
/// stress:
///   - {at: 1h, shock: whipsaw, market: eth, volatility: 400 %/yr, for: 1d}
/// </code></example>
[Shock("whipsaw", "market", "whipsaw")]
[ShockPhrase("swings add {size} to the volatility of {target}", Size = "volatility")]
[DefiningMechanism("the end of the turbulence", "for", "halfLife")]
[MainParameters("volatility", "for", "halfLife")]
public sealed class WhipsawShock(WhipsawShock.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Volatility that the swings add to the normal volatility.</summary>
        [Sourced("ETH, March 2020", IsEstimate = true)]
        [Bounds(0, 50)] public Quantity<Volatility> Volatility { get; init; } = new(4.04);

        /// <summary>Time for which the swings have their full volatility.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(172_800);

        /// <summary>
        /// Half-life with which the volatility of the swings decays afterwards. 0 ends the shock immediately.
        /// </summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> HalfLife { get; init; } = new(16_000);
    }

    public override double ValueAt(double seconds, double severity) =>
        severity * p.Volatility * Decay.Remaining(seconds - p.For, p.HalfLife);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
