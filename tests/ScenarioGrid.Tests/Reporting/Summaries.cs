using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Shortcuts to the summary of a run, and the size that its first screen must keep.</summary>
internal static class Summaries
{
    public static RunSummary Summarise(this RunOutcome outcome) => new ReportData(outcome).Summarise();

    public static List<LabelledFinding> Find(this RunSummary summary, string code) =>
        [.. summary.Findings.Where(finding => JsonValues.ToCode(finding.Code) == code)];

    public static List<string> GetSentences(this ReportData data, params FindingCode[] codes) =>
        [.. codes.SelectMany(code => data.Summarise().Find(JsonValues.ToCode(code))).Select(f => f.ToString())];

    public static string Print(this RunOutcome outcome) =>
        string.Join('\n', new TerminalSummary(new ReportData(outcome)).LayOutSummary());

    public static void AssertFits(RunOutcome outcome)
    {
        var terminal = new TerminalSummary(new ReportData(outcome));
        var lines = terminal.LayOutSummary().Select(line => line.ToString()).ToList();

        Assert.InRange(lines.Count, 3, 24);
        Assert.All(lines, line => Assert.True(line.Length <= 80 || line.Contains(" scenariogrid "), line));
        Assert.DoesNotMatch(@"(?<!-)[Cc]ell \d|NaN|Infinity", string.Join('\n', terminal.LayOutDetails(100)));
    }
}
