using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>Words and calls that must not appear in the repository.</summary>
public partial class WordTests
{
    private const string Own = "tests/ScenarioGrid.Conventions.Tests/WordTests.cs";

    [Fact]
    public void No_source_file_has_a_marker_for_unfinished_work()
    {
        var markers = Find(Repository.Sources(), Unfinished(), keepComments: true);
        Violations.AssertNone(markers);
    }

    [Fact]
    public void Tests_wait_for_events_and_not_for_time() =>
        Violations.AssertNone(Find(
            Repository.Files("tests", ".cs").Where(f => f.Contains(".Tests/", StringComparison.Ordinal)),
            Sleeps(), keepComments: false));

    [Fact]
    public void Browser_tests_assert_the_URL_instead_of_waiting_for_a_load_event() =>
        Violations.AssertNone(Find(Repository.Files("tests", ".cs"), LoadEventWaits(), keepComments: false));

    [Fact]
    public void No_test_is_disabled() =>
        Violations.AssertNone(Find(Repository.Files("tests", ".cs"), Skips(), keepComments: false));

    [Fact]
    public void No_file_contains_a_path_on_a_developer_machine() =>
        Violations.AssertNone(Find(
            [.. Repository.Sources(), .. Repository.Files("docs", ".md"), .. Repository.Files("examples", ".yaml"),
                .. Repository.Files("", ".csproj"), .. Repository.Files("", ".props")],
            HomePaths(), keepComments: true));

    private static IEnumerable<string> Find(IEnumerable<string> files, Regex words, bool keepComments) => files
        .Where(f => f != Own && words.IsMatch(Repository.Read(f)))
        .SelectMany(f => words.Matches(
            keepComments ? Repository.Read(f) : SourceText.RemoveCommentsAndLiterals(Repository.Read(f)))
            .Select(m => $"{f}: {m.Value}"));

    [GeneratedRegex(@"\b(TODO|FIXME|HACK|XXX|NotImplementedException)\b")]
    private static partial Regex Unfinished();

    // A delay with a time provider is allowed, because tests advance that clock themselves.
    [GeneratedRegex(@"\bThread\.Sleep\b|\bTask\.Delay\b(?![^;]*\bTime\b)|\bSpinWait\b")]
    private static partial Regex Sleeps();

    // These methods check the state before they subscribe, and miss an event that arrives in between.
    // See https://github.com/microsoft/playwright-dotnet/issues/3364.
    [GeneratedRegex(@"WaitFor(URL|LoadState|Navigation)Async\b")]
    private static partial Regex LoadEventWaits();

    [GeneratedRegex(@"\bSkip\s*=\s")]
    private static partial Regex Skips();

    [GeneratedRegex(@"(?<![\w.])/(home|Users|work)/\w+|\b[A-Z]:\\\\?Users\b")]
    private static partial Regex HomePaths();
}
