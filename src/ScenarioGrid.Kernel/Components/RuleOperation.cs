namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// An operation in the formulas of a rule. A condition is true if it is positive, and a test gives 0 or 1.
/// </summary>
/// <remarks>Every operation returns NaN for an operand that is NaN, unless the result does not depend on it.</remarks>
public enum RuleOperation
{
    Add,
    Subtract,
    Multiply,
    Divide,
    Less,
    LessOrEqual,
    Equal,
    And,
    Or,
    Not,
    If,
    Min,
    Max,
    Abs,
    Sqrt,
    Exp,
    Log,
    Pow,

    /// <summary>A uniform variate in (0, 1). The first operand is the number of the draw, and no register.</summary>
    Uniform,

    /// <summary>The standard normal quantile of a probability.</summary>
    Quantile,

    /// <summary>The probability of at least one event, given their expected number.</summary>
    Chance,
}
