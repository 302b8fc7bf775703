using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Formulas;

/// <summary>A compiled part of a formula of a rule.</summary>
/// <param name="Register">The register that holds its value, in USD and seconds.</param>
/// <param name="Unit">Its unit, or null for a bare 0, which fits any unit.</param>
/// <param name="IsConstant">True if it depends only on parameters.</param>
internal sealed record RuleTerm(int Register, FormulaUnit? Unit, bool IsConstant)
{
    /// <summary>
    /// The unit that the value was written in. It decides whether a plain number is shown as a share.
    /// </summary>
    public UnitInfo Written { get; init; } = Number.Info;
}
