using System.Collections.Immutable;

namespace ScenarioGrid.Kernel.Components;

/// <summary>One line of a rule, compiled.</summary>
/// <param name="Section">The section of the rule, such as "step".</param>
/// <param name="Name">The name of the value or the input that the formula sets.</param>
/// <param name="Text">The formula as it was written.</param>
/// <param name="Code">The instructions, without those that depend only on parameters.</param>
/// <param name="Result">The register that holds the result after the instructions.</param>
/// <param name="Target">The register to which the result is assigned.</param>
public sealed record RuleFormula(
    string Section, string Name, string Text, ImmutableArray<RuleInstruction> Code, int Result, int Target)
{
    /// <summary>The smallest valid result.</summary>
    public double Low { get; init; } = double.MinValue;

    /// <summary>The largest valid result. That of a loss is the rule's exposure.</summary>
    public double High { get; init; } = double.MaxValue;

    /// <summary>The distance beyond the valid range that is treated as rounding error.</summary>
    public double Tolerance { get; init; }
}
