using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Tests.Engine.Diagnostics;

public class DiagnosticBagTests
{
    [Fact]
    public void Errors_are_sorted_by_location_and_deduplicated()
    {
        var problems = new DiagnosticBag();
        problems.Add("f", 3, 1, "B", "late");
        problems.Add("f", 1, 9, "A", "early, right");
        problems.Add("f", 1, 2, "A", "early, left");
        problems.Add("f", 3, 1, "B", "late");

        Assert.Equal(["early, left", "early, right", "late"], problems.Sorted().Select(p => p.Message));
        Assert.Equal(3, problems.Count);
    }

    [Fact]
    public void Two_errors_at_one_location_are_both_kept()
    {
        var problems = new DiagnosticBag();
        problems.Add("f", 3, 1, "MISSING", "key 'a' is missing");
        problems.Add("f", 3, 1, "MISSING", "key 'b' is missing");

        Assert.Equal("f:3:1: MISSING: key 'a' is missing\nf:3:1: MISSING: key 'b' is missing", problems.ToString());
    }

    [Fact]
    public void A_root_cause_suppresses_later_errors_at_its_location()
    {
        var problems = new DiagnosticBag();
        problems.AddRootCause("f", 3, 1, "ID_CHARS", "first");
        problems.Add("f", 3, 1, "UNKNOWN_KEY", "a consequence");
        problems.Add("f", 3, 2, "RANGE", "elsewhere");

        Assert.Equal(["first", "elsewhere"], problems.Sorted().Select(p => p.Message));
    }

    [Theory]
    [InlineData(20, 20, null)]
    [InlineData(21, 21, "1 more problem is not shown")]
    [InlineData(270, 21, "250 more problems are not shown")]
    public void The_last_line_gives_the_number_of_omitted_errors(int count, int lines, string? last)
    {
        var problems = new DiagnosticBag();
        for (var line = count; line >= 1; line--)
        {
            problems.Add("f", line, 1, "X", "wrong");
        }

        var sorted = problems.Sorted();
        Assert.Equal(lines, sorted.Count);
        Assert.Equal(last ?? "wrong", sorted[^1].Message);
        Assert.Equal(Enumerable.Range(1, lines), sorted.Select(p => p.Line));
    }
}
