using System.Numerics;

namespace ScenarioGrid.ModelChecking;

/// <summary>An error in a formula, found while the model is read.</summary>
internal sealed class FormulaException(string message, int offset, string code = "EXPRESSION") : Exception(message)
{
    /// <summary>Index of the character at which the error starts.</summary>
    public int Offset { get; } = offset;

    /// <summary>The code under which the error is reported.</summary>
    public string Code { get; } = code;
}

/// <summary>The form of a <see cref="Syntax"/> node.</summary>
internal enum SyntaxKind
{
    /// <summary>An integer, <c>true</c> or <c>false</c>.</summary>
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

/// <summary>A parsed formula whose names are not yet resolved.</summary>
/// <param name="Kind">The form of the node.</param>
/// <param name="Text">The literal, name or operator.</param>
/// <param name="Operands">The child nodes.</param>
/// <param name="Start">Index of the node's first character.</param>
/// <param name="End">Index after its last character.</param>
internal sealed record Syntax(SyntaxKind Kind, string Text, IReadOnlyList<Syntax> Operands, int Start, int End)
{
    /// <summary>Number of nodes on the longest path to a leaf.</summary>
    public int Depth { get; } = 1 + Operands.Select(operand => operand.Depth).DefaultIfEmpty().Max();

    /// <summary>The value of an integer literal. Null for any other node and for a literal that is too large.</summary>
    public BigInteger? Number { get; } = Kind == SyntaxKind.Literal ? CheckConstants.ParseInteger(Text) : null;

    /// <summary>Returns whether this node applies the given operator.</summary>
    public bool IsOperator(string symbol) => Kind == SyntaxKind.Operator && Text == symbol;
}

/// <summary>A parsed variable range: <c>low..high = initial</c>.</summary>
internal sealed record BoundsSyntax(Syntax Low, Syntax High, Syntax Initial);

/// <summary>A parsed action body: <c>guard -> target = value, ...</c>.</summary>
internal sealed record ActionSyntax(Syntax Guard, IReadOnlyList<(Syntax Target, Syntax Value)> Assignments);
