using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using ScenarioGrid.Analyzers;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>Each readability rule reports the code that it should, and accepts its exceptions.</summary>
[Trait("Length", "Long")]
public class AnalyzerTests
{
    public static TheoryData<string, string> OversizedMembers { get; } = new()
    {
        { "SG004", $"int F(int a) => {Repeat("a\n+ ", 40)} a;" },
        { "SG006", $"void F(int a) {{\n{Repeat("a++;\n", 70)}}}" },
        { "SG007", $"// {Repeat("word ", 24)}" },
        { "SG008", Repeat("void F(int a) { a++; }\n", 301) },
    };

    [Theory]
    [InlineData("SG001", "int _a, _b;")]
    [InlineData("SG001", "void F() { int a = 1, b = 2; }")]
    [InlineData("SG002", "void F() { var (a, b) = (1, 2); }")]
    [InlineData("SG002", "void F(int a, int b) => (a, b) = (b, a + b);")]
    [InlineData("SG002", "void F(int a, int b) => a = b = 0;")]
    [InlineData("SG003", "int F(int a) => a < 0 ? -1 : a > 0 ? 1 : 0;")]
    [InlineData("SG003", "int F(int a) => a < 0 ? F(a < -1 ? 1 : 2) : 0;")]
    [InlineData("SG005", "(int, int, int) F() => default;")]
    [InlineData("SG009", "struct Vec { } object F(Vec[] lane) => lane[0] > 0.5;")]
    [MemberData(nameof(OversizedMembers))]
    public async Task A_violation_is_reported(string rule, string members) =>
        Assert.Equal([rule], await AnalyzeAsync(members));

    [Theory]
    [InlineData("void F() { for (int i = 0, j = 9; i < j; i++, j--) { } }")]
    [InlineData("void F(int a, int b) => (a, b) = (b, a);")]
    [InlineData("(int, int) F() { var (a, b) = F(); return (b, a); }")]
    [InlineData("System.Func<int, int> F(bool a) => a ? b => b > 0 ? 1 : 0 : null;")]
    [InlineData("void F() { (int, int, int) local = default; }")]
    [InlineData("bool F(double[] values) => values[0] > 0.5;")]
    public async Task An_exception_to_a_rule_is_accepted(string members) => Assert.Empty(await AnalyzeAsync(members));

    [Fact]
    public async Task Comments_and_table_rows_do_not_count_towards_size_limits()
    {
        Assert.Empty(await AnalyzeAsync($"void F() {{\n{Repeat("// A comment.\n", 100)}}}"));
        Assert.Empty(await AnalyzeAsync($"int[] F() => [{Repeat("1,\n", 100)}];"));
    }

    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));

    private static async Task<IEnumerable<string>> AnalyzeAsync(string members)
    {
        var tree = CSharpSyntaxTree.ParseText($"class Sample\n{{\n{members}\n}}");
        var baseLibrary = MetadataReference.CreateFromFile(typeof(object).Assembly.Location);
        var compilation = CSharpCompilation.Create("Sample", [tree], [baseLibrary]);
        var analysis = compilation.WithAnalyzers([new StatementAnalyzer(), new SizeAnalyzer()]);
        return (await analysis.GetAnalyzerDiagnosticsAsync()).Select(diagnostic => diagnostic.Id);
    }
}
