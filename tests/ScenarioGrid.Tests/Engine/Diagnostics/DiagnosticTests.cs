using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Tests.Engine.Diagnostics;

public class DiagnosticTests
{
    [Fact]
    public void A_diagnostic_prints_its_location_code_and_message() => Assert.Equal(
        "campaign.yaml:42:7: DUPLICATE_KEY: 'vol' is already set at line 12",
        new Diagnostic("campaign.yaml", 42, 7, "DUPLICATE_KEY", "'vol' is already set at line 12").ToString());

    [Fact]
    public void Input_that_moves_the_cursor_or_reorders_text_is_escaped() => Assert.Equal(
        @"a\u000Ab.yaml:1:1: X: \u001B[2J \u202E \u2028 \uD800 é 😀",
        new Diagnostic("a\nb.yaml", 1, 1, "X", "\u001b[2J \u202e \u2028 \ud800 é 😀").ToString());

    [Fact]
    public void A_diagnostic_is_one_line_for_any_input() =>
        Gen.Char.Array[0, 20].Select(c => new string(c)).Sample(text =>
        Assert.DoesNotContain(
            new Diagnostic(text, 1, 1, "X", text).ToString(), c => char.IsControl(c) || c is '\u2028' or '\u2029'));

    [Fact]
    public void A_long_quotation_is_truncated_without_splitting_a_character()
    {
        Assert.Equal("'short'", Diagnostic.Quote("short"));
        Assert.Equal($"'{new string('a', 48)}...'", Diagnostic.Quote(new string('a', 1000)));
        Assert.Equal($"'{new string('a', 47)}...'", Diagnostic.Quote(new string('a', 47) + "😀 and more"));
    }
}
