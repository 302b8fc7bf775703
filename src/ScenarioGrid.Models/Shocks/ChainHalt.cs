namespace ScenarioGrid.Models.Shocks;

/// <summary>A temporary halt of block production on a chain.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// halted(t) = 1 while t &lt; severity * for, then 0
/// </code>
/// <para>Severity scales the duration, because a chain cannot be partly halted.</para>
/// <para>
/// Source: Solana halted for 17 h 21 m (September 2021), 13 h 44 m (May 2022), 4 h 10 m (June 2022), 7 h 18 m (October
/// 2022), 18 h 50 m (February 2023) and 4 h 46 m (February 2024, the default). Arbitrum halted for 45 m (September
/// 2021), about 7 h (January 2022) and 78 m (December 2023).
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   ethereum: {kind: proof-of-stake-chain}
/// stress:
///   - {at: 1h, shock: chain-halt, chain: ethereum, for: 2h}
/// </code></example>
[Shock("chain-halt", "chain", "halted")]
[ShockPhrase("{target} halts for {size}", Size = "for")]
[DefiningMechanism("the end of the outage", "for")]
[MainParameters("for")]
public sealed class ChainHalt(ChainHalt.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Duration of the halt at severity 1.</summary>
        [Sourced("Solana, February 2024", IsEstimate = true)]
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(17_160);
    }

    public override double ValueAt(double seconds, double severity) => seconds < severity * p.For ? 1 : 0;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [severity * p.For];
}
