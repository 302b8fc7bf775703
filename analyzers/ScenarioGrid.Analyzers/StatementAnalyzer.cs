using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;

namespace ScenarioGrid.Analyzers;

/// <summary>Reports statements and signatures that do several things at once.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class StatementAnalyzer : DiagnosticAnalyzer
{
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        [Rules.OneVariable, Rules.OneAssignment, Rules.NestedConditional, Rules.WideTuple, Rules.NumericFlag];

    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterSyntaxNodeAction(CheckDeclaration, SyntaxKind.VariableDeclaration);
        context.RegisterSyntaxNodeAction(CheckAssignment, SyntaxKind.SimpleAssignmentExpression);
        context.RegisterSyntaxNodeAction(CheckConditional, SyntaxKind.ConditionalExpression);
        context.RegisterSyntaxNodeAction(CheckTupleType, SyntaxKind.TupleType);
        context.RegisterSyntaxNodeAction(
            CheckComparison, SyntaxKind.GreaterThanExpression, SyntaxKind.GreaterThanOrEqualExpression,
            SyntaxKind.LessThanExpression, SyntaxKind.LessThanOrEqualExpression);
    }

    private static void CheckDeclaration(SyntaxNodeAnalysisContext context)
    {
        // The header of a loop or of a fixed statement has room for only one declaration.
        var declaration = (VariableDeclarationSyntax)context.Node;
        if (declaration.Variables.Count > 1 && declaration.Parent is not (ForStatementSyntax or FixedStatementSyntax))
        {
            Report(context, Rules.OneVariable);
        }
    }

    private static void CheckAssignment(SyntaxNodeAnalysisContext context)
    {
        var assignment = (AssignmentExpressionSyntax)context.Node;
        var isChained = assignment.Right.IsKind(SyntaxKind.SimpleAssignmentExpression);
        var isParallel = assignment is
        {
            Left: TupleExpressionSyntax or DeclarationExpressionSyntax,
            Right: TupleExpressionSyntax,
        };
        if (isChained || (isParallel && !IsSwap(assignment)))
        {
            Report(context, Rules.OneAssignment);
        }
    }

    private static bool IsSwap(AssignmentExpressionSyntax assignment)
    {
        static IEnumerable<string> Sort(TupleExpressionSyntax tuple) =>
            tuple.Arguments.Select(argument => argument.ToString()).OrderBy(text => text, StringComparer.Ordinal);

        return assignment is { Left: TupleExpressionSyntax targets, Right: TupleExpressionSyntax values }
            && Sort(targets).SequenceEqual(Sort(values));
    }

    private static void CheckConditional(SyntaxNodeAnalysisContext context)
    {
        var enclosing = context.Node.Ancestors()
            .TakeWhile(node => node is not (StatementSyntax or AnonymousFunctionExpressionSyntax));
        if (enclosing.OfType<ConditionalExpressionSyntax>().Any())
        {
            Report(context, Rules.NestedConditional);
        }
    }

    private static void CheckTupleType(SyntaxNodeAnalysisContext context)
    {
        // A tuple that stays inside one method body is allowed.
        var tuple = (TupleTypeSyntax)context.Node;
        var isLocal = tuple.Ancestors().Any(node => node is BlockSyntax or ArrowExpressionClauseSyntax);
        if (tuple.Elements.Count > 2 && !isLocal)
        {
            Report(context, Rules.WideTuple, tuple.Elements.Count);
        }
    }

    private static void CheckComparison(SyntaxNodeAnalysisContext context)
    {
        var comparison = (BinaryExpressionSyntax)context.Node;
        if (comparison is { Left: ElementAccessExpressionSyntax, Right: LiteralExpressionSyntax { Token.Value: 0.5 } }
            && context.SemanticModel.GetTypeInfo(comparison.Left).Type?.Name == "Vec")
        {
            Report(context, Rules.NumericFlag);
        }
    }

    private static void Report(SyntaxNodeAnalysisContext context, DiagnosticDescriptor rule, params object[] values) =>
        context.ReportDiagnostic(Diagnostic.Create(rule, context.Node.GetLocation(), values));
}
