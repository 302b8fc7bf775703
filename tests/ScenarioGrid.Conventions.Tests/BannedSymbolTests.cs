using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>Component code cannot call anything whose result depends on the machine, the time or the thread.</summary>
public partial class BannedSymbolTests
{
    /// <summary>Parts of the names of symbols that must be in src/BannedSymbols.txt.</summary>
    private static readonly string[] Required =
    [
        "System.Math.Exp", "System.Math.Log(", "System.Math.Pow", "System.Math.Sin", "System.Math.Cos",
        "System.Math.Tan", "System.Math.Atan2", "System.Math.Cbrt", "System.Double.Exp", "System.Double.Pow",
        "Vector512.Exp", "Vector512.Sum", "T:System.Random", "T:System.DateTime", "T:System.DateTimeOffset",
        "T:System.Diagnostics.Stopwatch", "N:System.IO", "System.Environment.TickCount", "TensorPrimitives",
        "Numerics.Vector.Exp", "Numerics.Vector.Sum",
        "T:System.Threading.Tasks.Parallel", "T:System.Linq.ParallelEnumerable",
    ];

    [Fact]
    public void Every_banned_symbol_is_listed_once_with_its_replacement()
    {
        var lines = Repository.Lines("src/BannedSymbols.txt");
        Violations.AssertNone(Required.Where(name => !lines.Any(l => l.Contains(name, StringComparison.Ordinal))));
        Violations.AssertNone(lines.Where(line => line.Split(';') is not [_, { Length: > 20 }]));
        Assert.Distinct(lines.Select(line => line.Split(';')[0]));
    }

    [Theory]
    [InlineData("Kernel")]
    [InlineData("Models")]
    public void The_list_is_enforced_and_never_suppressed(string name)
    {
        var projectFile = $"src/ScenarioGrid.{name}/ScenarioGrid.{name}.csproj";
        var project = Repository.Read(projectFile);
        Assert.Contains("Microsoft.CodeAnalysis.BannedApiAnalyzers", project, StringComparison.Ordinal);
        Assert.Contains("AdditionalFiles Include=\"../BannedSymbols.txt\"", project, StringComparison.Ordinal);

        string[] files =
            [.. Repository.Files($"src/ScenarioGrid.{name}", ".cs"), projectFile, ".editorconfig",
                "Directory.Build.props"];
        Violations.AssertNone(files.Where(file => Repository.Read(file).Contains("RS0030", StringComparison.Ordinal)));
    }

    [Fact]
    public void Models_use_hardware_vectors_only_through_the_kernel() => Violations.AssertNone(
        Repository.Files("src/ScenarioGrid.Models", ".cs")
            .Where(file => HardwareVector().IsMatch(SourceText.RemoveCommentsAndLiterals(Repository.Read(file)))));

    [Fact]
    public void Every_HTTP_client_uses_the_handler_that_keeps_loopback_from_a_proxy() => Violations.AssertNone(
        from file in Repository.Files("src", ".cs")
        let code = Repository.Read(file)
        where HttpType().IsMatch(code) && Path.GetFileName(file) != "HttpHandlers.cs"
        where !code.Contains("HttpHandlers.Create(", StringComparison.Ordinal)
        select file);

    [Fact]
    public void Every_memory_budget_is_a_declared_share_of_the_heap() => Violations.AssertNone(
        Repository.Files("src", ".cs").Where(file => Path.GetFileName(file) != "HeapShare.cs")
            .Where(file => Repository.Read(file).Contains("TotalAvailableMemoryBytes", StringComparison.Ordinal)));

    [GeneratedRegex(@"\b(HttpClient|HttpClientHandler|SocketsHttpHandler)\b")]
    private static partial Regex HttpType();

    [GeneratedRegex(@"\bVector\d*[<.]")]
    private static partial Regex HardwareVector();
}
