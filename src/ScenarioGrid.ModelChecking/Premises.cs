using ScenarioGrid.Engine.Formulas;

namespace ScenarioGrid.ModelChecking;

/// <summary>
/// Finds the premises of an invariant that is written as an implication ("if P, then Q"). An invariant whose premise is
/// never true holds trivially, and has not been tested.
/// </summary>
/// <remarks>
/// <c>not P or Q</c> has the premise <c>P</c>, and <c>a != b or Q</c> has the premise <c>a = b</c>. Implications are
/// also found inside <c>and</c> and <c>all</c>. Whenever the invariant is true, its evaluation has included every
/// premise, so a premise cannot be undefined in that state.
/// </remarks>
internal static class Premises
{
    /// <summary>Returns each premise of a formula with its text.</summary>
    /// <param name="formula">The parsed invariant.</param>
    /// <param name="source">The text from which it was parsed.</param>
    public static IEnumerable<(Syntax Condition, string Text)> Find(Syntax formula, string source)
    {
        string TextOf(Syntax node) => source[node.Start..node.End];

        if (formula.IsOperator("and"))
        {
            return formula.Operands.SelectMany(operand => Find(operand, source));
        }

        if (formula is { Kind: SyntaxKind.Quantifier, Text: "all", Operands: [var range, var body] })
        {
            return Find(body, source).Select(premise =>
                (formula with { Text = "any", Operands = [range, premise.Condition] }, premise.Text));
        }

        if (!formula.IsOperator("or"))
        {
            return [];
        }

        var first = formula.Operands[0];
        if (first.IsOperator("not"))
        {
            return [(first.Operands[0], TextOf(first.Operands[0]))];
        }

        return first.IsOperator("!=")
            ? [(first with { Text = "=" }, $"{TextOf(first.Operands[0])} = {TextOf(first.Operands[1])}")]
            : [];
    }
}
