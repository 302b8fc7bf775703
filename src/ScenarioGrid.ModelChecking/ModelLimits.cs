using ScenarioGrid.Engine.Formulas;

namespace ScenarioGrid.ModelChecking;

/// <summary>Size limits of a model.</summary>
/// <remarks>A short file can expand to an enormous model, so the limits apply to the expanded form.</remarks>
internal static class ModelLimits
{
    /// <summary>Bits in the magnitude of a constant or an intermediate value.</summary>
    public const int MaxValueBits = 4096;

    /// <summary>Terms in one formula or action instance after expansion.</summary>
    public const int MaxFormulaTerms = 1 << 14;

    /// <summary>Terms in the whole model after expansion.</summary>
    public const int MaxModelTerms = 1 << 17;

    /// <summary>Terms visited during expansion, including those that fold to constants.</summary>
    public const int MaxExpansionSteps = 1 << 20;

    /// <summary>Nesting depth of a formula, before and after expansion.</summary>
    public const int MaxDepth = FormulaParser.MaxDepth;

    /// <summary>Combinations of parameter values of all actions.</summary>
    public const int MaxActionInstances = 10_000;

    /// <summary>Elements of an array.</summary>
    public const int MaxElements = 64;

    /// <summary>Invariants, goals and leads-to properties together.</summary>
    public const int MaxRules = 64;

    /// <summary>Groups of arrays under <c>symmetry</c>.</summary>
    public const int MaxSymmetryGroups = 16;

    /// <summary>Combinations of swept constants.</summary>
    public const int MaxSweepPoints = 10_000;
}
