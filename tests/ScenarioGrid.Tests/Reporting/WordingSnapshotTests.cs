using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Pins the wording and layout of the text formats, so that other tests need only assert figures.</summary>
public class WordingSnapshotTests
{
    [Fact]
    public Task The_markdown_report_matches_the_snapshot()
    {
        var outcome = SampleOutcome.AddStressCases(
            SampleOutcome.WithPresets(), ("thinner pools", Margin: 0.2), ("a larger budget", Margin: 0.1));
        return VerifyText(Write("md", AddFeedback(outcome)), "markdown-report");
    }

    [Fact]
    public Task The_markdown_report_of_a_failed_run_matches_the_snapshot() =>
        VerifyText(Write("md", SampleOutcome.FailingWithoutErrors()), "markdown-report-failed");

    [Fact]
    public Task The_json_report_matches_the_snapshot() =>
        VerifyText(Write("json", AddFeedback(SampleOutcome.NothingSwept())), "json-report");

    [Fact]
    public Task The_reference_pages_match_the_snapshot()
    {
        var pages = MarkdownPages.RenderAll(new ComponentCatalog(typeof(SampleMarket).Assembly));
        string[] kinds = ["sample-market", "sample-vaults", "sample-crash"];
        return VerifyText(string.Join('\n', kinds.Select(kind => pages[$"{kind}.md"])), "explain");
    }

    private static RunOutcome AddFeedback(RunOutcome outcome)
    {
        var cell = outcome.Frontier.Recommendation!.Cell.Index;
        var liquidated = new LoopEffect(WithImpact: 30e6, WithoutImpact: 6e6, AddedLowerBound: 20e6);
        var badDebt = new LoopEffect(WithImpact: 5.4e6, WithoutImpact: 0, AddedLowerBound: 5e6);
        return outcome with { Feedback = [new FeedbackAttribution(cell, "vaults", liquidated, badDebt)] };
    }

    private static string Write(string format, RunOutcome outcome) =>
        Encoding.UTF8.GetString(Samples.Bytes(ReportFormats.Find(format), outcome));

    private static Task VerifyText(string text, string name) =>
        Verify(text).UseDirectory("../Snapshots/Reporting").UseFileName(name);
}
