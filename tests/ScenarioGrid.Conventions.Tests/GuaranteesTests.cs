using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The tests and fault cases that the table of guarantees cites all exist.</summary>
public sealed partial class GuaranteesTests
{
    private static readonly string Page = Repository.Read("tests/faults/README.md");

    [Fact]
    public void Every_guarantee_is_listed_once() => Assert.Equal(
        Enumerable.Range(1, 20).Select(n => $"G{n}"), Row().Matches(Page).Select(m => m.Groups[1].Value));

    [Fact]
    public void Every_cited_test_exists()
    {
        var tests = Repository.Files("tests", ".cs").Select(Repository.Read).ToList();
        Violations.AssertNone(TestName().Matches(Page).Select(m => m.Groups[1].Value)
            .Where(name => !tests.Any(t => t.Contains($" {name}(", StringComparison.Ordinal))));
    }

    [Fact]
    public void Every_cited_fault_case_exists()
    {
        var cases = Repository.Files("tests/faults", ".sh").Select(Repository.Read).ToList();
        Violations.AssertNone(CaseName().Matches(Page).Select(m => m.Value).Distinct()
            .Where(name => !cases.Any(c => c.Contains($"case_{name}()", StringComparison.Ordinal))));
    }

    [GeneratedRegex(@"^\| (G\d+) \|", RegexOptions.Multiline)]
    private static partial Regex Row();

    [GeneratedRegex(@"`([A-Z][A-Za-z0-9]*(?:_[A-Za-z0-9]+)+)`")]
    private static partial Regex TestName();

    [GeneratedRegex(@"\bF\d\d\b")]
    private static partial Regex CaseName();
}
