using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A surge in demand for block space.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// factor(t) = multiple^(severity * min(1, t / ramp)) while t &lt; for, then 1
/// </code>
/// <para>
/// The shock multiplies demand, not the gas price. The base fee rises by the factor multiple^(1/elasticity), where
/// elasticity is the chain's price elasticity of demand. At an elasticity of 1/2, a multiple of 2.45 raises the gas
/// price sixfold, and a multiple of 10 raises it a hundredfold.
/// </para>
/// <para>
/// Source of the default: in 15 falls of ETH from 2020 to 2023, the daily gas price typically doubled, and rose at most
/// 7.4 times. At an elasticity of 1/2, these are multiples of 1.41 and 2.72. The rise from 12.9 to 77.9 gwei on 12
/// March 2020 is a multiple of 2.45, and that from 88 to 299 gwei on 19 May 2021 is 1.84 (Etherscan). The sale of
/// Otherside NFTs on 30 April 2022, with a daily average above 800 gwei, is a multiple of about 4 to 7 for three hours.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
/// stress:
///   - {at: 1h, shock: gas-demand, chain: ethereum, multiple: 3, for: 6h}
/// </code></example>
[Shock("gas-demand", "chain", "demandMultiple")]
[ShockPhrase("demand for gas on {target} is {size} normal", Size = "multiple", Scale = SizeScale.Multiple)]
[DefiningMechanism("the end of the surge", "for")]
[MainParameters("multiple", "for", "ramp")]
public sealed class GasDemand(GasDemand.Parameters p) : Shock
{
    private readonly double _logMultiple = LaneMath.Log(p.Multiple);

    public sealed record Parameters
    {
        /// <summary>Demand for gas as a multiple of its normal level.</summary>
        [Sourced("15 falls of ETH, 2020 to 2023", IsEstimate = true), Plausible(1, 2.72)]
        [Bounds(0.01, 1000)] public Quantity<Number> Multiple { get; init; } = new(1.41);

        /// <summary>Duration of the surge, including the ramp-up.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(172_800);

        /// <summary>Duration of the log-linear ramp-up. 0 means an immediate rise.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> Ramp { get; init; } = new(3600);
    }

    public override double ValueAt(double seconds, double severity) =>
        Decay.Surge(seconds, severity, _logMultiple, p.Ramp, p.For);

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.Ramp, p.For];
}
