namespace ScenarioGrid.Models.Formulas.Security;

/// <summary>The security level and on-chain cost of a proof system.</summary>
/// <param name="Assumption">Primitive on which its security depends.</param>
/// <param name="Bits">Security level: log2 of the number of operations needed to forge a proof.</param>
/// <param name="VerifyGas">Gas of the verification.</param>
/// <param name="Bytes">Size of a proof's calldata.</param>
/// <param name="WrapSeconds">Time from proving the last block until the proof can be posted.</param>
internal sealed record ProofScheme(
    HardnessAssumption Assumption, double Bits, double VerifyGas, double Bytes, double WrapSeconds)
{
    private const double TransactionGas = 21_000;
    private const double SelectorBytes = 4;
    private const double InputBytes = 32;

    /// <summary>
    /// Cost in USD of one brute-force operation: 17 J per 10^12 operations at 0.05 USD/kWh (unverified).
    /// </summary>
    public const double OperationUsd = 17 / 1e12 / 3.6e6 * 0.05;

    /// <summary>Returns the properties of a proof system.</summary>
    /// <remarks>
    /// Sources: bits of BN254 and BLS12-381: IRTF draft on pairing-friendly curves; gas of pairings and
    /// multiplications: EIP-1108 and EIP-2537; PLONK, STARK (200 KiB, 2.5M gas, 50 to 128 bits proven) and the times to
    /// wrap a proof: unverified.
    /// </remarks>
    public static ProofScheme From(ProofSystem system) => system switch
    {
        ProofSystem.Groth => new(
            HardnessAssumption.Bn254,
            Bits: 100,
            VerifyGas: Groth16Gas(inputs: 1),
            Bytes: SelectorBytes + 256 + InputBytes,
            WrapSeconds: 30),

        // Four pairings, plus one multiplication (12,000 gas) and one addition (375 gas) for the public input.
        ProofSystem.GrothBls => new(
            HardnessAssumption.Bls12381,
            Bits: 120,
            VerifyGas: BlsPairingGas(pairings: 4) + 12_000 + 375,
            Bytes: SelectorBytes + 512 + InputBytes,
            WrapSeconds: 60),
        ProofSystem.Plonk => new(
            HardnessAssumption.Bn254,
            Bits: 100,
            VerifyGas: 300_000,
            Bytes: SelectorBytes + 800 + InputBytes,
            WrapSeconds: 300),
        ProofSystem.Stark => new(
            HardnessAssumption.Hash,
            Bits: 96,
            VerifyGas: 2_500_000,
            Bytes: SelectorBytes + 204_800 + InputBytes,
            WrapSeconds: 0),
        _ => new(HardnessAssumption.Hash, Bits: 0, VerifyGas: 0, Bytes: 0, WrapSeconds: 0),
    };

    /// <summary>Gas of the transaction that verifies a proof, assuming that all calldata bytes are non-zero.</summary>
    public double Gas => Bytes > 0 ? PostingGas(0, Bytes, VerifyGas) : 0;

    /// <summary>Returns the cost of forging a proof by brute force, in USD.</summary>
    /// <param name="bitsLost">Bits of security lost to a cryptanalytic attack.</param>
    public Vec ForgeryUsd(Vec bitsLost) =>
        LaneMath.Exp(LaneMath.Log(2) * Vec.Max(Bits - bitsLost, 0)) * OperationUsd;

    /// <summary>
    /// Returns the gas to verify a Groth16 proof over BN254: four pairings, plus one multiplication and one addition
    /// per public input (EIP-1108).
    /// </summary>
    public static double Groth16Gas(double inputs) => 45_000 + 34_000 * 4 + inputs * (6000 + 150);

    /// <summary>Returns the gas for a number of pairings over BLS12-381 (EIP-2537).</summary>
    public static double BlsPairingGas(double pairings) => 37_700 + 32_600 * pairings;

    /// <summary>Returns the gas of a transaction with calldata (EIP-7623).</summary>
    public static double PostingGas(double zeroBytes, double nonZeroBytes, double executionGas)
    {
        var tokens = zeroBytes + 4 * nonZeroBytes;
        return TransactionGas + Math.Max(4 * tokens + executionGas, 10 * tokens);
    }
}
