namespace ScenarioGrid.Models.Shocks;

/// <summary>
/// A cryptanalytic advance or bug that makes proofs cheaper to forge until the proof system is replaced.
/// </summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// bits lost(t) = severity * bits while t &lt; for, then 0
/// </code>
/// <para>
/// A bug in a verifier removes all security at once. A loss of 256 bits represents this for every proof system.
/// </para>
/// <para>
/// Source: the verifier of ZKsync Era that accepted invalid blocks (2023). The number of bits and the duration are
/// assumed, not calibrated.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   provers: {kind: prover-fleet}
/// stress:
///   - {at: 1h, shock: cryptanalysis, prover: provers, bits: 64, for: 1d}
/// </code></example>
[Shock("cryptanalysis", "prover", "bitsLost")]
[ShockPhrase("the proofs of {target} lose {size} bits of security", Size = "bits")]
[DefiningMechanism("the end of the compromise", "for")]
[MainParameters("bits", "for")]
public sealed class Cryptanalysis(Cryptanalysis.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Bits of security lost at severity 1.</summary>
        [Bounds(0, 256)] public Quantity<Number> Bits { get; init; } = new(256);

        /// <summary>Time until a fixed verifier is ready.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(86_400);
    }

    public override double ValueAt(double seconds, double severity) => seconds < p.For ? severity * p.Bits : 0;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [p.For];
}
