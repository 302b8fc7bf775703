namespace ScenarioGrid.Models.Formulas.Security;

/// <summary>The proof system with which blocks are proven.</summary>
public enum ProofSystem
{
    /// <summary>No proof.</summary>
    None,

    /// <summary>Groth16 over the curve BN254.</summary>
    Groth,

    /// <summary>Groth16 over the curve BLS12-381.</summary>
    GrothBls,

    /// <summary>PLONK with KZG commitments over BN254.</summary>
    Plonk,

    /// <summary>A STARK that is verified directly, without a SNARK wrapper.</summary>
    Stark,
}

/// <summary>The cryptographic primitive that an attacker must break to forge a proof.</summary>
internal enum HardnessAssumption
{
    /// <summary>The curve BN254.</summary>
    Bn254,

    /// <summary>The curve BLS12-381.</summary>
    Bls12381,

    /// <summary>A hash function.</summary>
    Hash,
}
