namespace ScenarioGrid.Engine.Formulas;

/// <summary>The form of a <see cref="Syntax"/> node.</summary>
public enum SyntaxKind
{
    /// <summary>A number, <c>true</c> or <c>false</c>. In a rule, a number includes its unit.</summary>
    Literal,

    /// <summary>A name. An array element has its index as the only operand.</summary>
    Name,

    /// <summary>A function or definition with its arguments.</summary>
    Call,

    /// <summary>An operator. <c>and</c> and <c>or</c> have two or more operands.</summary>
    Operator,

    /// <summary><c>all</c>, <c>any</c> or <c>count</c>. The operands are a range and a condition.</summary>
    Quantifier,

    /// <summary>A bound name that ranges from the first operand to the second.</summary>
    Range,
}
