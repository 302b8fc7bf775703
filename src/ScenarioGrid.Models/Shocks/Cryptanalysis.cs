namespace ScenarioGrid.Models.Shocks;

/// <summary>Somebody finds a faster way to forge the proofs of a system, until it is replaced.</summary>
/// <remarks>
/// <code>
/// bits lost(t) = severity * bits until for, then 0
/// </code>
/// <para>A bug in a verifier takes all bits at once: 256 do for every system. Source: the verifier of ZKsync Era that
/// accepted false blocks (2023); bits and time own assumption.</para>
/// </remarks>
[Shock("cryptanalysis", "prover", "bitsLost")]
public sealed class Cryptanalysis(Cryptanalysis.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Bits of security lost at severity 1.</summary>
        [Bounds(0, 256)] public Quantity<Number> Bits { get; init; } = new(256);

        /// <summary>Time until a mended verifier is ready.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> For { get; init; } = new(86_400);
    }

    public override double At(double seconds, double severity) => seconds < p.For ? severity * p.Bits : 0;
}
