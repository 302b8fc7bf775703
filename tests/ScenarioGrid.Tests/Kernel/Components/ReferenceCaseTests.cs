using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Kernel.Components;

[Trait("Covers", "EveryKind")]
public class ReferenceCaseTests
{
    private static readonly ReferenceCase Sample = ReferenceCase.Parse(
        ["# comment", "", " X1 | twap-oracle optimal-router | A.B | two and three | 2 3 | 1e-3 | 2e-4 | own "])
        .Single();

    [Fact]
    public void A_line_is_parsed_into_its_columns()
    {
        Assert.Equal(("X1", "two and three", "own"), (Sample.Id, Sample.Case, Sample.Source));
        Assert.Equal(["twap-oracle", "optimal-router"], Sample.Kinds);
        Assert.Equal([2.0, 3.0], Sample.Expected);
        Assert.Equal((1e-3, 2e-4), (Sample.Tolerance, Sample.Error));
    }

    [Fact]
    public void The_error_is_the_largest_relative_error()
    {
        Assert.Equal(0.5, Sample.ComputeError([3, 3.3]), 1e-12);
        Assert.Equal(0, Sample.ComputeError([2, 3]));
        Assert.Throws<ArgumentException>(() => Sample.ComputeError([2]));
    }

    [Fact]
    public void A_line_with_missing_columns_is_rejected() =>
        Assert.Contains("8 columns, not 2",
            Assert.Throws<FormatException>(() => ReferenceCase.Parse(["A | b"])).Message, StringComparison.Ordinal);

    [Fact]
    public void Every_case_has_a_unique_id_and_names_existing_kinds()
    {
        var cases = ReadAllCases();
        Assert.Equal(cases.Length, cases.DistinctBy(r => r.Id).Count());
        Assert.All(cases, r => Assert.All(r.Kinds, k => Assert.Contains(k, BuiltInComponents.Catalog.Components.Keys)));
    }

    /// <summary>
    /// The cases E20 and E21 in src/ScenarioGrid.Models/References use price data that cannot be redistributed. Other
    /// tests verify the statistics code, and users who have the data can verify these values.
    /// </summary>
    [Fact]
    public void Only_cases_with_third_party_data_are_unverified_and_they_explain_how_to_check_them()
    {
        var unverified = ReadAllCases().Where(r => r.Error is null).ToArray();

        Assert.Equal(["E20", "E21"], unverified.Select(r => r.Id));
        Assert.All(unverified, r => Assert.Contains("scenariogrid series", r.Case, StringComparison.Ordinal));
    }

    private static ReferenceCase[] ReadAllCases() => [.. Directory
        .GetFiles(Path.Combine(AppContext.BaseDirectory, "References"), "*.txt")
        .SelectMany(f => ReferenceCase.Parse(File.ReadLines(f)))];
}
