using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>Prepares C# source for tests that search it for names.</summary>
internal static class SourceText
{
    /// <summary>Returns the source with comments, string literals and character literals replaced by spaces.</summary>
    public static string RemoveCommentsAndLiterals(string source)
    {
        var code = source.Select(character => character == '\n' ? '\n' : ' ').ToArray();
        var tokens = CSharpSyntaxTree.ParseText(source).GetRoot().DescendantTokens();
        foreach (var token in tokens.Where(token => token.Value is not char && !IsStringContent(token)))
        {
            token.Text.CopyTo(code.AsSpan(token.SpanStart));
        }

        return new string(code);
    }

    private static bool IsStringContent(SyntaxToken token) =>
        token.Parent is InterpolatedStringTextSyntax
        || token.Parent.IsKind(SyntaxKind.StringLiteralExpression)
        || token.Parent.IsKind(SyntaxKind.Utf8StringLiteralExpression);
}
