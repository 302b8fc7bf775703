namespace ScenarioGrid.Engine.Formulas;

/// <summary>A parsed formula whose names are not yet resolved.</summary>
/// <param name="Kind">The form of the node.</param>
/// <param name="Text">The literal, name or operator.</param>
/// <param name="Operands">The child nodes.</param>
/// <param name="Start">Index of the node's first character.</param>
/// <param name="End">Index after its last character.</param>
public sealed record Syntax(SyntaxKind Kind, string Text, IReadOnlyList<Syntax> Operands, int Start, int End)
{
    /// <summary>Number of nodes on the longest path to a leaf.</summary>
    public int Depth { get; } = 1 + Operands.Select(operand => operand.Depth).DefaultIfEmpty().Max();

    /// <summary>Returns whether this node applies the given operator.</summary>
    public bool IsOperator(string symbol) => Kind == SyntaxKind.Operator && Text == symbol;
}
