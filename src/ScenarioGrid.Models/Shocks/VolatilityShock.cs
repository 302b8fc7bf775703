using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A period of high or low volatility, followed by a return to the normal level.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the time until the shock starts to fade:</para>
/// <code>
/// factor(t) = multiple^severity   while t &lt; for
/// factor(t) = multiple^(severity * 2^(-(t - for)/halfLife))   afterwards (1 if halfLife is 0)
/// </code>
/// <para>
/// Source of the defaults: the annualised volatility of ETH was 497 % on the three days of 11-13 March 2020, which is
/// 5.3 times its 93 % in 2020-2023. In other crises it was 376 % (18-19 May 2021), 160 % (5-13 May 2022), 159 % (7-18
/// June 2022) and 161 % (5-10 November 2022). The half-life is ln 2 times 6.4 hours, the mean duration of the turbulent
/// regime in a three-regime fit to hourly ETH returns.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
/// stress:
///   - {at: 1h, shock: volatility, market: eth, multiple: 3, for: 1d}
/// </code></example>
[Shock("volatility", "market", "volatilityMultiple")]
[ShockPhrase("the volatility of {target} is {size} normal", Size = "multiple", Scale = SizeScale.Multiple)]
[DefiningMechanism("the end of the turbulence", "for", "halfLife")]
[MainParameters("multiple", "for", "halfLife")]
public sealed class VolatilityShock(VolatilityShock.Parameters p) : Shock
{
    private readonly double _logMultiple = LaneMath.Log(p.Multiple);

    public sealed record Parameters
    {
        /// <summary>Volatility as a multiple of its normal level. Below 1, implied volatility falls too.</summary>
        [Sourced("ETH, March 2020", IsEstimate = true)]
        [Bounds(0.01, 100)] public Quantity<Number> Multiple { get; init; } = new(5.3);

        /// <summary>Time for which the full multiple applies.</summary>
        [Sourced("ETH, March 2020", IsEstimate = true)]
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(259_200);

        /// <summary>
        /// Half-life with which the log of the multiple decays afterwards. 0 ends the shock immediately.
        /// </summary>
        [Sourced("ETH/USD, hourly, 2020 to 2023", IsEstimate = true)]
        [Bounds(0, 31_536_000)] public Quantity<Second> HalfLife { get; init; } = new(16_000);
    }

    public override double ValueAt(double seconds, double severity) =>
        LaneMath.Exp(severity * _logMultiple * Decay.Remaining(seconds - p.For, p.HalfLife));

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
