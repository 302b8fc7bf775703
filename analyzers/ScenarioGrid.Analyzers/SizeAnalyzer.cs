using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace ScenarioGrid.Analyzers;

/// <summary>Reports lines, statements, methods and types that are too large to read at once.</summary>
/// <remarks>Comments count towards the length of a line only, so no limit is a reason to leave one out.</remarks>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class SizeAnalyzer : DiagnosticAnalyzer
{
    private const int MaxColumns = 120;
    private const int MaxStatementTokens = 80;
    private const int MaxMethodLines = 70;
    private const int MaxTypeStatements = 300;

    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        [Rules.LongLine, Rules.LongStatement, Rules.LongMethod, Rules.LargeType];

    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterSyntaxTreeAction(CheckLines);
        context.RegisterSyntaxTreeAction(CheckNodes);
    }

    private static void CheckLines(SyntaxTreeAnalysisContext context)
    {
        foreach (var line in context.Tree.GetText(context.CancellationToken).Lines)
        {
            Check(context, Rules.LongLine, line.Span, line.Span.Length, MaxColumns);
        }
    }

    private static void CheckNodes(SyntaxTreeAnalysisContext context)
    {
        foreach (var node in context.Tree.GetRoot(context.CancellationToken).DescendantNodes())
        {
            switch (node)
            {
                case BlockSyntax or LocalFunctionStatementSyntax or SwitchStatementSyntax:
                    break;
                case StatementSyntax or ArrowExpressionClauseSyntax:
                    Check(context, Rules.LongStatement, node.Span, CountTokens(node), MaxStatementTokens);
                    break;
                case BaseMethodDeclarationSyntax { Body: { } body }:
                    Check(context, Rules.LongMethod, body.Span, CountCodeLines(body), MaxMethodLines);
                    break;
                case TypeDeclarationSyntax type:
                    Check(context, Rules.LargeType, type.Identifier.Span, CountStatements(type), MaxTypeStatements);
                    break;
            }
        }
    }

    /// <summary>Counts the tokens of a statement, without the statements nested in it.</summary>
    /// <remarks>An initialiser, a collection or a switch expression is read one entry at a time, so only its largest
    /// entry counts.</remarks>
    private static int CountTokens(SyntaxNode node)
    {
        const int Brackets = 2;
        var isTable = node is InitializerExpressionSyntax or CollectionExpressionSyntax or SwitchExpressionSyntax
            or AnonymousObjectCreationExpressionSyntax;
        var total = 0;
        var largestChild = 0;
        foreach (var item in node.ChildNodesAndTokens())
        {
            var child = item.AsNode();
            if (child is null)
            {
                total++;
            }
            else if (child is not (StatementSyntax or InterpolatedStringTextSyntax))
            {
                var tokens = CountTokens(child);
                total += tokens;
                largestChild = Math.Max(largestChild, tokens);
            }
        }

        return isTable ? Brackets + largestChild : total;
    }

    private static int CountCodeLines(BlockSyntax body)
    {
        var lines = body.SyntaxTree.GetText().Lines;
        return body.DescendantTokens().Select(token => lines.IndexOf(token.SpanStart)).Distinct().Count();
    }

    private static int CountStatements(TypeDeclarationSyntax type) =>
        type.DescendantNodes().Count(
            node => node is ArrowExpressionClauseSyntax or (StatementSyntax and not BlockSyntax));

    private static void Check(
        SyntaxTreeAnalysisContext context, DiagnosticDescriptor rule, TextSpan span, int size, int limit)
    {
        if (size > limit)
        {
            context.ReportDiagnostic(Diagnostic.Create(rule, context.Tree.GetLocation(span), size, limit));
        }
    }
}
