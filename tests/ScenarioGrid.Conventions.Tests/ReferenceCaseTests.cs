using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>Every reference case is tested, and is listed only under kinds that reproduce it.</summary>
/// <remarks>
/// <para>
/// A reference case is a set of published or independently computed values. An oracle here is not a price feed
/// but a reference implementation in the tests, with which product code is compared.
/// </para>
/// <para>
/// The checks follow names through the source text. They catch a case that is not connected to its kind, but cannot
/// prove that a comparison is meaningful.
/// </para>
/// </remarks>
[Trait("Length", "Long")]
public partial class ReferenceCaseTests
{
    private const string Models = "src/ScenarioGrid.Models";
    private const string Numerics = "src/ScenarioGrid.Kernel/Numerics";
    private const string RateCurve = "src/ScenarioGrid.Kernel/Positions/RateCurve.cs";
    private const string Tests = "tests/ScenarioGrid.Models.Tests";
    private const string KernelTests = "tests/ScenarioGrid.Tests/Kernel";
    private const string Oracles = Tests + "/References/";

    /// <summary>The engine code that prepares every scenario, such as the correlations of its markets.</summary>
    private const string Engine = "src/ScenarioGrid.Engine/Simulation/ScenarioPlan.cs";

    /// <summary>The types that oracles use for their own arithmetic. Calling them is not a comparison.</summary>
    private static readonly string[] BasicNumerics =
        ["ComplexNumber", "Counts", "Gaussian", "LaneMath", "Philox", "Trigonometry", "Vec"];

    private static readonly ReferenceCase[] Rows =
        [.. ReferenceCase.Parse(Repository.Files($"{Models}/References", ".txt").SelectMany(Repository.Lines))];

    private static readonly SourceFile[] Product =
        [.. Repository.Files(Models, ".cs").Concat(Repository.Files(Numerics, ".cs")).Select(SourceFile.Read)];

    private static readonly SourceFile[] TestFiles =
        [.. Repository.Files(Tests, ".cs").Concat(Repository.Files(KernelTests, ".cs")).Select(SourceFile.Read)];

    [Fact]
    public void Every_reference_case_is_checked_by_a_test()
    {
        Assert.NotEmpty(Rows);
        Violations.AssertNone(Rows.Where(row => !FindCheckingTests(row).Any()).Select(row => row.Id));
    }

    [Fact]
    public void Every_listed_case_is_reproduced_by_its_kinds() => Violations.AssertNone(
        from kind in Rows.SelectMany(row => row.Kinds).Distinct()
        let code = FindCode(kind)
        from row in Rows
        where row.Kinds.Contains(kind) && !IsReproduced(row, code)
        select $"{row.Id}: {kind} does not reproduce it by '{row.ComputedBy}'");

    [Theory]
    [InlineData("A1", "service-pool", "ConstantProduct.AmountOut")]
    [InlineData("Q6", "service-pool", "oracle Erlang.WaitQuantile")]
    [InlineData("Q1", "service-pool", "Erlang.MeanWait")]
    public void A_case_that_its_kind_does_not_reproduce_is_detected(string id, string kind, string computedBy) =>
        Assert.False(IsReproduced(Rows.Single(row => row.Id == id) with { ComputedBy = computedBy }, FindCode(kind)));

    [Fact]
    public void Every_test_oracle_is_compared_with_product_code()
    {
        var oracles = TestFiles.Where(file => file.IsInOracleFolder && !file.IsTest).ToArray();
        var formulas = Product.Select(file => file.Name).Except(BasicNumerics)
            .Except(oracles.Select(oracle => oracle.Name)).ToArray();
        var comparing = TestFiles.Where(file => !file.IsInOracleFolder || (file.IsTest && formulas.Any(file.Calls)));
        Violations.AssertNone(
            oracles.Except(Reach(comparing, oracles)).Select(file => $"{file.Path}: connect or delete it"));
    }

    private static bool IsReproduced(ReferenceCase row, HashSet<SourceFile> code)
    {
        var names = row.ComputedBy.Split(' ')[^1].Split('.');
        if (!FindCheckingTests(row).Any(test => names.All(test.Words.Contains)))
        {
            return false;
        }

        if (!row.UsesTestOracle)
        {
            // A member must be used as well as declared.
            return code.Any(file => file.Types.Contains(names[0]))
                && (names.Length == 1 || code.Sum(file => file.Count(names[1])) > 1);
        }

        var comparisons = TestFiles
            .Where(test => !test.IsInOracleFolder && names.All(test.WordsOutsideChecks.Contains));
        return TestFiles.Any(file => file.IsInOracleFolder && file.Types.Contains(names[0]))
            && comparisons.Any(test => code.Any(file => test.Name.StartsWith(file.Name, StringComparison.Ordinal)));
    }

    private static IEnumerable<SourceFile> FindCheckingTests(ReferenceCase row) =>
        TestFiles.Where(file => file.Text.Contains($"\"{row.Id}\"", StringComparison.Ordinal));

    private static HashSet<SourceFile> FindCode(string kindName)
    {
        var kind = BuiltInComponents.Catalog.Components[kindName];
        var own = Product.Single(file => file.Path == $"{Models}/{kind.Family}/{kind.Type.Name}.cs");
        var engine = SourceFile.Read(Engine);
        var shared = Product.Where(file => file.Path.Split('/').Intersect(["Parts", "Formulas", "Numerics"]).Any());
        var bases = Product.Where(file => file.Name == kind.Type.BaseType!.Name);
        return Reach([own, engine, .. bases], [.. shared, SourceFile.Read(RateCurve)]);
    }

    /// <summary>Returns the roots and the candidates whose types they name, directly or through others.</summary>
    private static HashSet<SourceFile> Reach(IEnumerable<SourceFile> roots, SourceFile[] candidates)
    {
        var reached = roots.ToHashSet();
        var queue = new Queue<SourceFile>(reached);
        while (queue.TryDequeue(out var file))
        {
            foreach (var named in candidates.Where(other => file.UsedTypes.Overlaps(other.Types) && reached.Add(other)))
            {
                queue.Enqueue(named);
            }
        }

        return reached;
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();

    [GeneratedRegex(@"^(?:public|internal)[\w ]*? (?:class|struct|record(?: struct)?) (\w+)", RegexOptions.Multiline)]
    private static partial Regex TopLevelType();

    /// <summary>A name in the position of a type: not a member access, and followed by a member, arguments or a name.
    /// </summary>
    [GeneratedRegex(@"(?<![.\w])[A-Z]\w*(?=[.(<]|\?? [A-Za-z_])")]
    private static partial Regex TypeUse();

    [GeneratedRegex(@"ReferenceCases\.Check\([^;]*;")]
    private static partial Regex Check();

    private sealed class SourceFile
    {
        private readonly string _code;

        private SourceFile(string path)
        {
            Path = path;
            Name = System.IO.Path.GetFileName(path).Split('.')[0];
            Text = Repository.Read(path);
            _code = SourceText.RemoveCommentsAndLiterals(Text);
            Words = [.. Word().Matches(_code).Select(match => match.Value)];
            WordsOutsideChecks = [.. Word().Matches(Check().Replace(_code, "")).Select(match => match.Value)];
            UsedTypes = [.. TypeUse().Matches(_code).Select(match => match.Value)];
            Types = [.. TopLevelType().Matches(_code).Select(match => match.Groups[1].Value)];
        }

        public string Path { get; }

        public string Name { get; }

        public string Text { get; }

        public HashSet<string> Words { get; }

        public HashSet<string> WordsOutsideChecks { get; }

        public HashSet<string> UsedTypes { get; }

        public HashSet<string> Types { get; }

        public bool IsInOracleFolder => Path.StartsWith(Oracles, StringComparison.Ordinal);

        public bool IsTest => Name.EndsWith("Tests", StringComparison.Ordinal);

        public static SourceFile Read(string path) => new(path);

        public int Count(string word) => Words.Contains(word) ? Regex.Count(_code, $@"\b{word}\b") : 0;

        public bool Calls(string type) => Words.Contains(type) && Regex.IsMatch(_code, $@"\b{type}[.(]");
    }
}
